package io.aplomb.balancer.routing.stream;

/**
 * Termination state of a stream as HAProxy logs it (manual 8.5): two characters for TCP, and two
 * more about the persistence cookie for HTTP. Confined to one event loop.
 *
 * <p>Only the first cause and phase are kept, since the first failure explains the later ones.
 */
public final class Termination {

    private Cause cause = Cause.NORMAL;
    private Phase phase = Phase.NONE;
    private RequestCookie requestCookie = RequestCookie.NONE;
    private ResponseCookie responseCookie = ResponseCookie.NONE;

    /** First character: the cause of the session's end. */
    public enum Cause {
        NORMAL('-'),
        CLIENT_ABORT('C'),
        SERVER_ABORT('S'),
        /** Denied or refused by the proxy: a rule, an invalid message. */
        PROXY('P'),
        /** Answered locally by the proxy: redirect, return, statistics. */
        LOCAL('L'),
        RESOURCE('R'),
        INTERNAL('I'),
        /** Killed because the server went down. */
        DOWN('D'),
        /** Killed on a backup server because an active one came up. */
        UP('U'),
        /** Killed by an administrator. */
        KILLED('K'),
        CLIENT_TIMEOUT('c'),
        SERVER_TIMEOUT('s');

        private final char letter;

        Cause(char letter) {
            this.letter = letter;
        }
    }

    /** Second character: the phase in which the session ended. */
    public enum Phase {
        NONE('-'),
        /** Waiting for a valid request. */
        REQUEST('R'),
        /** In a queue. */
        QUEUE('Q'),
        /** Connecting to the server. */
        CONNECT('C'),
        /** Waiting for the response's head. */
        HEADERS('H'),
        DATA('D'),
        /** Sending the last bytes to the client. */
        LAST('L'),
        TARPIT('T');

        private final char letter;

        Phase(char letter) {
            this.letter = letter;
        }
    }

    /** Third character: the persistence cookie the client sent. */
    public enum RequestCookie {
        NONE('N'),
        INVALID('I'),
        DOWN('D'),
        VALID('V'),
        EXPIRED('E'),
        OLD('O'),
        UNUSED('U');

        private final char letter;

        RequestCookie(char letter) {
            this.letter = letter;
        }
    }

    /** Fourth character: what was done to the persistence cookie of the response. */
    public enum ResponseCookie {
        NONE('N'),
        PROVIDED('P'),
        DELETED('D'),
        INSERTED('I'),
        REWRITTEN('R'),
        UPDATED('U');

        private final char letter;

        ResponseCookie(char letter) {
            this.letter = letter;
        }
    }

    /** Records the cause and phase, unless they are already set. */
    public void end(Cause newCause, Phase newPhase) {
        if (cause == Cause.NORMAL) {
            cause = newCause;
        }
        if (phase == Phase.NONE) {
            phase = newPhase;
        }
    }

    /** Clears the cause and phase, after a retry has recovered from the failure. */
    public void retract() {
        cause = Cause.NORMAL;
        phase = Phase.NONE;
    }

    public void requestCookie(RequestCookie state) {
        requestCookie = state;
    }

    public void responseCookie(ResponseCookie state) {
        responseCookie = state;
    }

    public Cause cause() {
        return cause;
    }

    public Phase phase() {
        return phase;
    }

    public RequestCookie requestCookie() {
        return requestCookie;
    }

    public ResponseCookie responseCookie() {
        return responseCookie;
    }

    void reset() {
        retract();
        requestCookie = RequestCookie.NONE;
        responseCookie = ResponseCookie.NONE;
    }

    /**
     * Returns the four characters.
     *
     * @param cookies whether the backend has cookie persistence; otherwise the last two are dashes
     */
    String text(boolean cookies) {
        char[] letters = {cause.letter, phase.letter, '-', '-'};
        if (cookies) {
            letters[2] = requestCookie.letter;
            letters[3] = responseCookie.letter;
        }
        return new String(letters);
    }
}
