package io.aplomb.console.access;

import io.aplomb.base.Clock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * In-memory browser sessions. A session ends when its token is removed, when the process exits, or
 * after 12 idle hours. Thread-safe.
 */
public final class Sessions {

    /** Far more than any platform needs; the least recently used session is evicted first. */
    private static final int MAX_SESSIONS = 1_000;

    /** Keeps one user from evicting others by logging in repeatedly. */
    static final int MAX_SESSIONS_PER_TOKEN = 50;

    private static final long IDLE_TIMEOUT_NS = TimeUnit.HOURS.toNanos(12);

    /** Long enough to open the link in a browser. */
    private static final long INVITATION_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);

    private final TokenStore tokens;
    private final Clock clock;

    /** Keyed by the hash of the session identifier, least recently used first. */
    private final Map<String, Session> sessions = new LinkedHashMap<>(16, 0.75f, true);

    private @Nullable Invitation invitation;

    /** The source of a session's identity, which is asked at each request. */
    public interface Owner {
        /** Returns the caller, or empty once the access has ended. */
        Optional<Caller> caller() throws IOException;
    }

    private record TokenOwner(TokenStore tokens, String hash) implements Owner {
        @Override
        public Optional<Caller> caller() throws IOException {
            return tokens.holderOfHash(hash);
        }
    }

    private record Session(Owner owner, long usedNs) {}

    /** A one-time login code, stored as a hash, with its expiry time. */
    private record Invitation(String hash, Owner owner, long untilNs) {}

    public Sessions(TokenStore tokens, Clock clock) {
        this.tokens = tokens;
        this.clock = clock;
    }

    /**
     * Returns a one-time code that opens a session within ten minutes. It replaces any earlier
     * code.
     */
    public synchronized String invite(Owner owner) {
        String code = Secret.generate();
        invitation =
                new Invitation(
                        Secret.hash(code), owner, clock.monotonicNs() + INVITATION_TIMEOUT_NS);
        return code;
    }

    /**
     * Opens a session for a token or invitation code.
     *
     * @return the session identifier, each half of which is a secret; empty if the token is invalid
     */
    public synchronized Optional<String> open(String token) throws IOException {
        Owner owner = ownerOf(Secret.hash(token));
        if (owner.caller().isEmpty()) {
            return Optional.empty();
        }
        List<String> same = new ArrayList<>();
        sessions.forEach((hash, session) -> {
            if (session.owner().equals(owner)) {
                same.add(hash);
            }
        });
        if (same.size() >= MAX_SESSIONS_PER_TOKEN) {
            sessions.remove(same.getFirst());
        } else if (sessions.size() >= MAX_SESSIONS) {
            sessions.remove(sessions.keySet().iterator().next());
        }
        String identifier = Secret.generate() + Secret.generate();
        sessions.put(Secret.hash(identifier), new Session(owner, clock.monotonicNs()));
        return Optional.of(identifier);
    }

    /** Returns the owner of a token's hash, or of the invitation's, which it consumes. */
    private Owner ownerOf(String hash) {
        Owner ofToken = new TokenOwner(tokens, hash);
        Invitation open = invitation;
        if (open == null || !Secret.constantTimeEquals(open.hash(), hash)) {
            return ofToken;
        }
        invitation = null;
        return clock.monotonicNs() - open.untilNs() < 0 ? open.owner() : ofToken;
    }

    /**
     * Returns the owner of a session and resets its idle time; empty if the session is unknown or
     * has ended.
     */
    public synchronized Optional<Caller> caller(String identifier) throws IOException {
        String hash = Secret.hash(identifier);
        Session session = sessions.get(hash);
        if (session == null) {
            return Optional.empty();
        }
        long nowNs = clock.monotonicNs();
        Optional<Caller> holder =
                nowNs - session.usedNs() > IDLE_TIMEOUT_NS
                        ? Optional.empty()
                        : session.owner().caller();
        if (holder.isPresent()) {
            sessions.put(hash, new Session(session.owner(), nowNs));
        } else {
            sessions.remove(hash);
        }
        return holder;
    }

    /** Closes a session if it exists. */
    public synchronized void close(String identifier) {
        sessions.remove(Secret.hash(identifier));
    }
}
