package io.aplomb.balancer.upstream.resilience;

import io.aplomb.balancer.upstream.resilience.RequestClassifier.Page;
import io.aplomb.balancer.upstream.resilience.RequestClassifier.Request;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of {@code option outlier-ejection relative} for one backend. It has no clock or
 * I/O; times are monotonic milliseconds. Thread-safe.
 *
 * <p><b>Ejection.</b> A server's <i>excess</i> rises with each failure and falls with each success.
 * If the server fails with the same probability p as a peer, a run of results reaches an excess of
 * n with a probability of about (p / (1 - p))^n. The server is ejected when that is negligible, the
 * excess has lasted longer than a pause, and the peer has answered meanwhile.
 *
 * <p><b>Errors that a client provokes.</b> The caller repeats the safe requests of a suspected
 * server on a peer, and a failure there cancels the first. A hang, and the error of a request that
 * cannot be repeated, count only if the page does not explain them, and if they are not those of
 * the server's {@link DominantClient}. A client with persistence has chosen the server, and loses
 * its session with it. Its errors count only for pages that have worked, its hangs only for several
 * pages that are always prompt, and one success cancels them all.
 *
 * <p><b>Return.</b> An ejected server gets a few safe requests as trials. It returns when none has
 * failed for some time, or when the other servers are unavailable or fail too.
 *
 * @param <K> the identity of a server
 */
public final class PeerComparison<K> {
    /** A request without a response for this long has failed. Longer than a pause of 2 s. */
    public static final long HANG_MS = 2_500;

    /** A response that takes this long is slow. A trial does not wait for it. */
    public static final long SLOW_MS = 1_000;

    /** A pause of a server or of the network that lasts no longer than this is not a fault. */
    public static final long PAUSE_MS = 2_000;

    private static final long MIN_FAILING_MS = 3_200;
    private static final int SUSPECT_EXCESS = 2;
    private static final int MIN_EXCESS = 3;

    /** Bounds the successes that a server needs to be free of suspicion. */
    private static final int MAX_EXCESS = 30;

    private static final double MAX_CHANCE = 1e-6;
    private static final double MAX_PEER_FAILURE_RATE = 0.2;
    private static final double RATE_WEIGHT = 1.0 / 32;
    private static final long RATE_EXPIRY_MS = 30_000;

    /** The time for which a server that has just come up may delay its first response. */
    private static final long WARM_UP_MS = 15_000;

    private static final long TRIAL_INTERVAL_MS = 500;

    /** Longer, because each such trial delays a client. */
    private static final long HUNG_TRIAL_INTERVAL_MS = 3_000;

    private static final long MIN_EJECTION_MS = 10_000;
    private static final long MAX_EJECTION_MS = 160_000;
    private static final long RELAPSE_MS = 60_000;
    private static final long IDLE_MS = 300_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Map<K, Member> members = new LinkedHashMap<>();

    /** Each server's last success of a request that it had received before it went down. */
    private final Map<K, Long> lateSuccessMs = new HashMap<>();

    private volatile boolean anyEjected;

    /** The result of an attempt. A {@code HANG} may be followed by a {@code SUCCESS}. */
    public enum Result {
        SUCCESS,
        ERROR,
        HANG
    }

    /**
     * One request to one server.
     *
     * @param page the history of its page, at the time of the result
     * @param persistent whether the client has chosen the server, as with a cookie
     */
    public record Attempt<K>(
            K server, Request request, Page page, boolean persistent, long startedMs) {}

    /**
     * Sets the servers that would accept new clients if they were not ejected. All others are
     * forgotten, so a server that has been restarted is no longer ejected.
     */
    public synchronized void available(List<K> active, List<K> backups, long nowMs) {
        Map<K, Member> before = Map.copyOf(members);
        members.clear();
        lateSuccessMs.values().removeIf(timeMs -> nowMs - timeMs >= IDLE_MS);
        for (boolean backup : List.of(false, true)) {
            for (K server : backup ? backups : active) {
                Member member = before.getOrDefault(server, new Member(server, nowMs));
                member.backup = backup;
                members.put(server, member);
            }
        }
        restore(nowMs);
    }

    /** Records a result, and returns whether a server was ejected or restored. */
    public synchronized boolean record(Attempt<K> attempt, Result result, long nowMs) {
        Member member = members.get(attempt.server());
        if (member == null || attempt.startedMs() <= member.joinedMs) {
            if (result == Result.SUCCESS) {
                lateSuccessMs.put(attempt.server(), nowMs);
            }
            return false;
        }
        if (member.ejection != null) {
            return false;
        }
        if (result == Result.SUCCESS) {
            member.succeeded(attempt, nowMs);
            return false;
        }
        if ((result == Result.HANG && member.isWarmingUp(nowMs))
                || !counts(member, attempt, result, nowMs)) {
            return false;
        }
        member.failed(attempt, result, nowMs);
        return ejectIfWorse(member, result, nowMs) || restore(nowMs);
    }

    private boolean counts(Member member, Attempt<K> attempt, Result result, long nowMs) {
        Request request = attempt.request();
        if (request.repeatable() && result == Result.ERROR) {
            return true;
        }
        Page page = attempt.page();
        if (page.explains(result) || (attempt.persistent() && page == Page.UNKNOWN)) {
            return false;
        }
        if (attempt.persistent()
                && result == Result.HANG
                && !(page == Page.PROMPT && member.hangsForSeveralPages(request.page()))) {
            return false;
        }
        return !member.dominant.excuses(request.client(), nowMs);
    }

    /** Returns the servers on which a safe request may be repeated after it has failed on one. */
    public synchronized List<K> substitutes(K server, long nowMs) {
        Member member = members.get(server);
        if (member == null || (member.ejection == null && member.excess() < SUSPECT_EXCESS)) {
            return List.of();
        }
        return workingPeers(member, nowMs).stream().map(peer -> peer.server).toList();
    }

    /**
     * Records the end of a request that has failed on a server and was repeated on a peer.
     *
     * @param first the result on the server
     * @param second the result on the peer, which took {@code durationMs}
     */
    public synchronized void repeated(
            K server, Result first, Result second, long durationMs, long nowMs) {
        Member member = members.get(server);
        if (member == null) {
            return;
        }
        if (second != Result.SUCCESS || (first == Result.HANG && durationMs >= SLOW_MS)) {
            member.balancedExcess = Math.max(0, member.balancedExcess - SUSPECT_EXCESS);
        } else if (member.ejection != null) {
            member.returnMs = nowMs + member.ejectionMs;
            member.hangs = first == Result.HANG;
        }
    }

    /** Returns the ejected server that is to get the caller's safe request as a trial, or null. */
    public @Nullable K takeTrial(long nowMs) {
        if (!anyEjected) {
            return null;
        }
        synchronized (this) {
            Member due = null;
            for (Member member : members.values()) {
                if (member.ejection != null
                        && member.nextTrialMs <= (due == null ? nowMs : due.nextTrialMs)) {
                    due = member;
                }
            }
            if (due == null) {
                return null;
            }
            due.nextTrialMs = nowMs + (due.hangs ? HUNG_TRIAL_INTERVAL_MS : TRIAL_INTERVAL_MS);
            return due.server;
        }
    }

    /** Restores the servers that are due or needed, and returns whether there were any. */
    public synchronized boolean restore(long nowMs) {
        if (!anyEjected) {
            return false;
        }
        boolean needed = inRotationWithout(null).stream().allMatch(Member::keepsFailing);
        boolean changed = false;
        for (Member member : members.values()) {
            if (member.ejection != null && (needed || nowMs >= member.returnMs)) {
                member.restore(nowMs);
                changed = true;
            }
        }
        anyEjected = members.values().stream().anyMatch(member -> member.ejection != null);
        return changed;
    }

    /**
     * Returns whether a server has completed a request successfully after a time. One that is
     * unavailable must also be the last.
     */
    public synchronized boolean hasSucceededAfter(K server, long sinceMs) {
        Member member = members.get(server);
        return (member != null && member.successMs > sinceMs) || isLastAndAnswers(server, sinceMs);
    }

    /**
     * Returns whether a server should stay up although a health check that began at a time got no
     * response. A slow success shows overload. A server that answers other requests at once has a
     * fault, and stays only if it is the last.
     */
    public synchronized boolean excusesCheck(K server, long sinceMs) {
        Member member = members.get(server);
        if (member != null && !workingPeers(member, sinceMs).isEmpty()) {
            return member.slowSuccessMs > sinceMs;
        }
        return hasSucceededAfter(server, sinceMs);
    }

    /**
     * Returns whether a server still answers the requests from before it went down, and no other is
     * in rotation. Its checks wait behind those requests, so they cannot bring it up in time.
     */
    private boolean isLastAndAnswers(K server, long sinceMs) {
        return lateSuccessMs.getOrDefault(server, NEVER) > sinceMs
                && inRotationWithout(members.get(server)).isEmpty();
    }

    /** Returns whether no request has had a result for five minutes. */
    public synchronized boolean isIdle(long nowMs) {
        return members.values().stream()
                .allMatch(
                        member -> nowMs - Math.max(member.successMs, member.failureMs) >= IDLE_MS);
    }

    /** Returns the reason for which a server is ejected, or null. */
    public synchronized @Nullable String ejection(K server) {
        Member member = members.get(server);
        return member == null ? null : member.ejection;
    }

    private boolean ejectIfWorse(Member member, Result result, long nowMs) {
        List<Member> peers = workingPeers(member, nowMs);
        if (peers.isEmpty()) {
            member.comparedSinceMs = nowMs;
        }
        if (member.excess() < MIN_EXCESS || nowMs - member.comparedSinceMs < MIN_FAILING_MS) {
            return false;
        }
        for (Member peer : peers) {
            long answeredMs = result == Result.HANG ? peer.fastSuccessMs : peer.successMs;
            double rate = peer.failureRate(nowMs);
            if (answeredMs >= member.comparedSinceMs + PAUSE_MS
                    && nowMs - peer.outageMs >= MIN_FAILING_MS
                    && Math.pow(rate / (1 - rate), member.excess()) <= MAX_CHANCE) {
                member.eject(result, nowMs);
                anyEjected = true;
                return true;
            }
        }
        return false;
    }

    private List<Member> workingPeers(Member member, long nowMs) {
        return inRotationWithout(member).stream().filter(peer -> peer.works(nowMs)).toList();
    }

    /** Returns the other active servers that are not ejected, or else the first such backup. */
    private List<Member> inRotationWithout(@Nullable Member excluded) {
        List<Member> others =
                members.values().stream()
                        .filter(member -> member != excluded && member.ejection == null)
                        .toList();
        List<Member> active = others.stream().filter(member -> !member.backup).toList();
        return active.isEmpty() ? others.stream().limit(1).toList() : active;
    }

    /** The recent results and the ejection of one available server. */
    private final class Member {
        final K server;
        final DominantClient dominant = new DominantClient(0);
        boolean backup;
        long joinedMs;
        int balancedExcess;
        int persistentExcess;

        /** The page of the first hang with persistence since the last success, or null. */
        @Nullable Integer hungPage;

        double averageFailures;
        long successMs = NEVER;
        long fastSuccessMs = NEVER;
        long slowSuccessMs = NEVER;
        long failureMs = NEVER;
        long failingSinceMs;

        /** The time of the last failure that followed a second without a success. */
        long outageMs = NEVER;

        /** The start of the time in which this server has had an excess and a peer has worked. */
        long comparedSinceMs = NEVER;

        @Nullable String ejection;
        long ejectionMs;
        long returnMs = NEVER;
        long nextTrialMs;
        boolean hangs;

        Member(K server, long nowMs) {
            this.server = server;
            this.joinedMs = nowMs;
        }

        int excess() {
            return balancedExcess + persistentExcess;
        }

        double failureRate(long nowMs) {
            return nowMs - failureMs < RATE_EXPIRY_MS ? averageFailures : 0;
        }

        boolean keepsFailing() {
            return excess() >= MIN_EXCESS && failureMs - failingSinceMs >= SLOW_MS;
        }

        /** Failures expire, since a backup gets no requests that could cancel them. */
        boolean works(long nowMs) {
            return nowMs - failureMs >= RATE_EXPIRY_MS
                    || (averageFailures <= MAX_PEER_FAILURE_RATE && !keepsFailing());
        }

        boolean isWarmingUp(long nowMs) {
            return successMs == NEVER && returnMs == NEVER && nowMs - joinedMs < WARM_UP_MS;
        }

        boolean hangsForSeveralPages(int page) {
            if (hungPage == null) {
                hungPage = page;
            }
            return hungPage != page || persistentExcess > 0;
        }

        void succeeded(Attempt<K> attempt, long nowMs) {
            dominant.succeeded(attempt.request().client(), nowMs);
            hungPage = null;
            averageFailures *= 1 - RATE_WEIGHT;
            successMs = nowMs;
            persistentExcess = 0;
            if (nowMs - attempt.startedMs() < SLOW_MS) {
                fastSuccessMs = nowMs;
                balancedExcess = Math.max(0, balancedExcess - 1);
            } else {
                // The server may be overloaded, and its ejection would overload the others.
                slowSuccessMs = nowMs;
                balancedExcess = 0;
                comparedSinceMs = nowMs;
            }
        }

        void failed(Attempt<K> attempt, Result result, long nowMs) {
            boolean outage = nowMs - successMs >= SLOW_MS;
            if (outage) {
                outageMs = nowMs;
            }
            if (excess() == 0) {
                failingSinceMs = nowMs;
                boolean silent = result == Result.HANG && outage;
                comparedSinceMs = Math.max(comparedSinceMs, silent ? attempt.startedMs() : nowMs);
            }
            averageFailures = failureRate(nowMs) * (1 - RATE_WEIGHT) + RATE_WEIGHT;
            failureMs = nowMs;
            if (attempt.persistent()) {
                persistentExcess = Math.min(MAX_EXCESS, persistentExcess + 1);
            } else {
                balancedExcess = Math.min(MAX_EXCESS, balancedExcess + 1);
            }
        }

        void eject(Result result, long nowMs) {
            hangs = result == Result.HANG;
            ejection =
                    "its requests %s while another server answers"
                            .formatted(hangs ? "hang" : "fail");
            ejectionMs =
                    nowMs - returnMs < RELAPSE_MS
                            ? Math.min(MAX_EJECTION_MS, 2 * ejectionMs)
                            : MIN_EJECTION_MS;
            returnMs = nowMs + ejectionMs;
            nextTrialMs = nowMs + TRIAL_INTERVAL_MS;
        }

        void restore(long nowMs) {
            ejection = null;
            returnMs = nowMs;
            joinedMs = nowMs;
            balancedExcess = 0;
            persistentExcess = 0;
            averageFailures = 0;
        }
    }
}
