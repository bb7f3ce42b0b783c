package io.aplomb.cluster.link;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Failure detector for the daemon of one other node: a pure state machine that maps (state, input,
 * time) to effects. Not thread-safe.
 *
 * <h2>Links</h2>
 *
 * A link is up from the exchange of hello frames until one of three things happens: nothing is
 * received for the silence timeout; the peer acknowledges none of our keepalives for the timeout
 * plus two intervals (a one-way network failure); or the connection is closed. Both ends reach the
 * same verdict, because an end that times out a link notifies the other before closing it.
 *
 * <h2>Nodes</h2>
 *
 * <pre>
 *                      connected, peer ready
 *   down  ------------------------------------------------->  up
 *    ^                                                         |
 *    |  GOODBYE        the peer announces that it is leaving   |
 *    |  PROCESS_DEATH  all links closed and a new one refused, |
 *    |                 or a different process responds         |
 *    |  GIVEN_UP       the peer had declared us down           |
 *    +--SILENCE        no link remains ------------------------+
 * </pre>
 *
 * A closed connection alone does not make a node down: the link may reconnect until its silence
 * timeout expires.
 *
 * <h2>Sessions</h2>
 *
 * A message stream lasts from up to down. To agree on where it starts, each end counts how often it
 * has declared the other down, and sends that session number in its hello. A different number means
 * that the peer has reset its stream, so this end must do the same. A hello with a lower number
 * than the known one is stale ({@link #isStale}).
 *
 * <p>A node is up only when both ends have announced that they are ready, so that neither sends
 * messages that the other would reject.
 */
final class PeerFailureDetector {

    private enum LinkState {
        /** Not connected. */
        NONE,
        /** Working. */
        UP,
        /** Closed remotely. It may reconnect until its silence timeout expires. */
        CLOSED,
        /** Closed, and a reconnect was refused. Lasts until its silence timeout expires. */
        REFUSED
    }

    private static final class Link {
        private LinkState state = LinkState.NONE;
        private long receivedNs;
        private long confirmedNs;
    }

    /**
     * Number of previous peer incarnations remembered, because their hellos may still be in
     * transit.
     */
    private static final int MAX_REPLACED = 16;

    private final LinkSettings settings;
    private final List<Link> links = new ArrayList<>();
    private final Deque<Long> replaced = new ArrayDeque<>();

    private boolean up;
    private boolean ready;
    private boolean otherReady;
    private long session;

    private boolean sessionKnown;
    private long otherIncarnation;
    private long otherSession;

    private long receivedNs;

    PeerFailureDetector(LinkSettings settings) {
        this.settings = settings;
        for (int link = 0; link < Peer.MAX_LINKS; link++) {
            links.add(new Link());
        }
    }

    boolean isUp() {
        return up;
    }

    /**
     * Returns whether keepalives should announce that this end is ready to consider the peer up.
     */
    boolean isReady() {
        return ready;
    }

    boolean isUp(int link) {
        return links.get(link).state == LinkState.UP;
    }

    /** Sets the first session number. Call it before any input. */
    void startAtSession(long first) {
        session = first;
    }

    /** Returns the session number, which rises whenever this node declares the peer down. */
    long session() {
        return session;
    }

    /**
     * Returns whether a hello was overtaken by a newer one on another connection. The peer has
     * since closed its connection, so it must not start a new session.
     */
    boolean isStale(long incarnation, long ofSession) {
        return replaced.contains(incarnation)
                || (incarnation == otherIncarnation && ofSession < otherSession);
    }

    /** Returns the time since anything was received on a link. */
    long silentNs(int link, long nowNs) {
        return nowNs - links.get(link).receivedNs;
    }

    /** Processes an input and returns its effects. */
    List<PeerEffect> on(PeerInput input, long nowNs) {
        List<PeerEffect> effects = new ArrayList<>();
        switch (input) {
            case PeerInput.Connected connected -> connected(connected, nowNs, effects);
            case PeerInput.KeepaliveReceived keepalive -> onKeepalive(keepalive, nowNs);
            case PeerInput.DataReceived data -> onData(data, nowNs);
            case PeerInput.Closed closed -> closed(closed.link(), effects);
            case PeerInput.Refused refused -> refused(refused.link());
            case PeerInput.Garbled(int link) -> lose(link, LinkLoss.GARBLED, effects);
            case PeerInput.Unheard(int link) -> lose(link, LinkLoss.UNHEARD, effects);
            case PeerInput.Withdrawn(int link) -> lose(link, LinkLoss.REMOVED, effects);
            case PeerInput.Goodbye() -> {
                if (up) {
                    giveUp(DownCause.GOODBYE, nowNs, effects);
                }
            }
            case PeerInput.Stalled(long byNs) -> stalled(byNs, nowNs);
            case PeerInput.Tick() -> {} // only triggers the evaluation below
        }
        evaluate(nowNs, effects);
        return effects;
    }

    private void connected(PeerInput.Connected input, long nowNs, List<PeerEffect> effects) {
        boolean otherProcess = sessionKnown && input.incarnation() != otherIncarnation;
        boolean givenUp = sessionKnown && !otherProcess && input.session() != otherSession;
        if (otherProcess || givenUp) {
            // the connection was replaced, so there is nothing to drop
            closed(input.link(), effects);
            links.get(input.link()).state = LinkState.NONE;
            if (up) {
                down(otherProcess ? DownCause.PROCESS_DEATH : DownCause.GIVEN_UP, nowNs, effects);
            }
            dropOthers(input.link(), effects);
            otherReady = false;
        }
        if (otherIncarnation != input.incarnation()) {
            replace(otherIncarnation);
        }
        sessionKnown = true;
        otherIncarnation = input.incarnation();
        otherSession = input.session();
        Link link = links.get(input.link());
        boolean wasUp = link.state == LinkState.UP;
        link.state = LinkState.UP;
        link.receivedNs = nowNs;
        link.confirmedNs = nowNs;
        receivedNs = nowNs;
        if (!wasUp) {
            effects.add(new PeerEffect.LinkUp(input.link()));
        }
    }

    private void replace(long incarnation) {
        replaced.add(incarnation);
        if (replaced.size() > MAX_REPLACED) {
            replaced.remove();
        }
    }

    /**
     * Drops the connections of the previous session, except the one that announced the new session.
     */
    private void dropOthers(int except, List<PeerEffect> effects) {
        for (int link = 0; link < links.size(); link++) {
            if (link != except) {
                lose(link, LinkLoss.CLOSED, effects);
                links.get(link).state = LinkState.NONE;
            }
        }
    }

    private void onKeepalive(PeerInput.KeepaliveReceived input, long nowNs) {
        Link link = links.get(input.link());
        if (link.state == LinkState.UP) {
            link.receivedNs = nowNs;
            link.confirmedNs = Math.max(link.confirmedNs, input.confirmedNs());
            receivedNs = nowNs;
            otherReady = otherReady || input.ready();
        }
    }

    private void onData(PeerInput.DataReceived input, long nowNs) {
        Link link = links.get(input.link());
        if (link.state == LinkState.UP) {
            link.receivedNs = nowNs;
            receivedNs = nowNs;
            otherReady = true;
        }
    }

    private void closed(int number, List<PeerEffect> effects) {
        Link link = links.get(number);
        if (link.state == LinkState.UP) {
            link.state = LinkState.CLOSED;
            effects.add(new PeerEffect.LinkDown(number, LinkLoss.CLOSED));
        }
    }

    private void refused(int number) {
        Link link = links.get(number);
        if (link.state == LinkState.CLOSED) {
            link.state = LinkState.REFUSED;
        }
    }

    private void lose(int number, LinkLoss reason, List<PeerEffect> effects) {
        Link link = links.get(number);
        if (link.state == LinkState.UP) {
            link.state = LinkState.NONE;
            effects.add(new PeerEffect.LinkDown(number, reason));
            effects.add(new PeerEffect.Drop(number));
        }
    }

    /** Discounts a local stall, during which the peer may have sent data that was not read. */
    private void stalled(long byNs, long nowNs) {
        for (Link link : links) {
            link.receivedNs = Math.min(nowNs, link.receivedNs + byNs);
            link.confirmedNs = Math.min(nowNs, link.confirmedNs + byNs);
        }
        receivedNs = Math.min(nowNs, receivedNs + byNs);
    }

    private void evaluate(long nowNs, List<PeerEffect> effects) {
        for (int number = 0; number < links.size(); number++) {
            evaluateLink(number, nowNs, effects);
        }
        if (up) {
            evaluateWhileUp(nowNs, effects);
        } else {
            evaluateWhileDown(effects);
        }
    }

    private void evaluateLink(int number, long nowNs, List<PeerEffect> effects) {
        Link link = links.get(number);
        switch (link.state) {
            case NONE -> {}
            case UP -> {
                if (nowNs - link.receivedNs >= settings.silenceNs()) {
                    lose(number, LinkLoss.SILENT, effects);
                } else if (nowNs - link.confirmedNs >= acknowledgementTimeoutNs()) {
                    lose(number, LinkLoss.UNHEARD, effects);
                }
            }
            case CLOSED, REFUSED -> {
                if (nowNs - link.receivedNs >= settings.silenceNs()) {
                    link.state = LinkState.NONE;
                }
            }
        }
    }

    private void evaluateWhileUp(long nowNs, List<PeerEffect> effects) {
        if (!any(LinkState.UP)) {
            if (any(LinkState.REFUSED)) {
                giveUp(DownCause.PROCESS_DEATH, nowNs, effects);
            } else if (!any(LinkState.CLOSED)) {
                giveUp(DownCause.SILENCE, nowNs, effects);
            }
        }
    }

    private void evaluateWhileDown(List<PeerEffect> effects) {
        if (!any(LinkState.UP)) {
            ready = false;
            otherReady = false;
            return;
        }
        if (!ready) {
            ready = true;
            effects.add(new PeerEffect.Ready());
        }
        if (ready && otherReady) {
            up = true;
            effects.add(new PeerEffect.Up());
        }
    }

    /**
     * Declares the peer down and starts a new session, because the peer may not know of this
     * decision.
     */
    private void giveUp(DownCause cause, long nowNs, List<PeerEffect> effects) {
        session++;
        down(cause, nowNs, effects);
    }

    private void down(DownCause cause, long nowNs, List<PeerEffect> effects) {
        up = false;
        ready = false;
        otherReady = false;
        sessionKnown = false;
        effects.add(new PeerEffect.Down(cause, nowNs - receivedNs));
        for (int link = 0; link < links.size(); link++) {
            lose(link, LinkLoss.CLOSED, effects);
            links.get(link).state = LinkState.NONE;
        }
    }

    /**
     * Returns when the next {@link PeerInput.Tick} is needed if no other input arrives, or {@link
     * Long#MAX_VALUE} if never.
     */
    long deadlineNs() {
        long next = Long.MAX_VALUE;
        for (Link link : links) {
            next =
                    switch (link.state) {
                        case NONE -> next;
                        case UP ->
                                Math.min(
                                        next,
                                        Math.min(
                                                link.receivedNs + settings.silenceNs(),
                                                link.confirmedNs + acknowledgementTimeoutNs()));
                        case CLOSED, REFUSED ->
                                Math.min(next, link.receivedNs + settings.silenceNs());
                    };
        }
        return next;
    }

    /**
     * Returns the acknowledgement timeout. It is two intervals longer, because a keepalive is
     * acknowledged by a keepalive.
     */
    private long acknowledgementTimeoutNs() {
        return settings.silenceNs() + 2 * settings.keepaliveNs();
    }

    private boolean any(LinkState state) {
        return links.stream().anyMatch(link -> link.state == state);
    }
}
