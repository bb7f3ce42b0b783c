package io.aplomb.balancer.upstream.resilience;

import io.aplomb.api.platform.ProxyStatus.Outcomes;
import io.aplomb.balancer.upstream.resilience.PeerComparison.Result;
import java.util.function.Supplier;

/**
 * The classification of one backend's failed requests, which separates the faults of its servers
 * from what its clients do. The relative ejection, a platform's alarms and its comparison of
 * releases all use it. It has no clock or I/O; times are monotonic milliseconds. Thread-safe.
 *
 * <p>A failure does not count if its {@link Page} explains it, or if it is excused as that of a
 * {@link DominantClient}. A request that the balancer refuses, or that its client abandons early,
 * has no result at all.
 */
public final class RequestClassifier {
    /** The pages in each table. A page that another one displaces becomes unknown again. */
    private static final int PAGES = 1024;

    /** A long poll is rarely answered at once so many times in a row. */
    private static final int PROMPT_RESPONSES = 8;

    /** Covers a client that fails in short bursts, between the requests of the others. */
    private static final long EARLIER_SUCCESS_MS = 5_000;

    private final int[] answeredPages = new int[PAGES];

    /** Rises with each prompt response, and is negative after a slow one; 0 for an empty slot. */
    private final byte[] credits = new byte[PAGES];

    private final int[] failedPages = new int[PAGES];

    /** One more than the number of successes before a page's first failure; 0 for an empty slot. */
    private final long[] firstFailures = new long[PAGES];

    private final DominantClient dominant = new DominantClient(EARLIER_SUCCESS_MS);
    private final PageRegressions regressions = new PageRegressions();
    private long successes;

    /**
     * The properties of a request that matter for its classification.
     *
     * @param page a hash of the method, the path and the query
     * @param client a hash of the client's address, or for IPv6 of its network
     * @param repeatable whether the balancer may repeat it on another server
     */
    public record Request(int page, int client, boolean repeatable) {}

    /** The history of a page, on all servers. */
    public enum Page {
        /** Nothing is known about it. */
        UNKNOWN,
        /** It has never worked, and other pages have since its first failure. */
        BROKEN,
        /** It has recently succeeded after the time of a hang, as a long poll does. */
        SLOW,
        /** It has been answered in time. */
        WORKING,
        /** It has been answered in time often, and in a row. */
        PROMPT;

        boolean explains(Result result) {
            return this == BROKEN || (this == SLOW && result == Result.HANG);
        }
    }

    /** Records a response that is not a failure. */
    public synchronized void succeeded(Request request, long durationMs, long nowMs) {
        successes++;
        regressions.succeeded(request.page(), durationMs >= PeerComparison.HANG_MS);
        dominant.succeeded(request.client(), nowMs);
        int slot = Math.floorMod(request.page(), PAGES);
        int credit = answeredPages[slot] == request.page() ? credits[slot] : 0;
        if (durationMs >= PeerComparison.HANG_MS) {
            credit = -PROMPT_RESPONSES;
        } else {
            credit = credit == -1 ? 1 : Math.min(PROMPT_RESPONSES, credit + 1);
        }
        answeredPages[slot] = request.page();
        credits[slot] = (byte) credit;
        if (failedPages[slot] == request.page()) {
            firstFailures[slot] = 0;
        }
    }

    /** Records an error or a hang, and returns whether it counts against the backend. */
    public synchronized boolean failed(Request request, Result result, long nowMs) {
        Page page = page(request);
        int slot = Math.floorMod(request.page(), PAGES);
        if (page == Page.UNKNOWN && !hasFailed(request, slot)) {
            failedPages[slot] = request.page();
            firstFailures[slot] = successes + 1;
        }
        return !page.explains(result) && !dominant.excuses(request.client(), nowMs);
    }

    /** Records an error of a page, whoever has caused it. The name is its method and its target. */
    public synchronized void pageFailed(Request request, Supplier<String> name, long nowMs) {
        regressions.failed(request.page(), name, nowMs);
    }

    /** Returns some counters, together with the pages that have become worse. */
    public synchronized Outcomes withPages(Outcomes counts, long nowMs) {
        return new Outcomes(
                counts.succeeded(),
                counts.failed(),
                counts.hanging(),
                regressions.slowed(),
                regressions.failing(nowMs));
    }

    /** Returns the history of a request's page. */
    public synchronized Page page(Request request) {
        int slot = Math.floorMod(request.page(), PAGES);
        int credit = answeredPages[slot] == request.page() ? credits[slot] : 0;
        if (credit == 0) {
            boolean broken = hasFailed(request, slot) && successes >= firstFailures[slot];
            return broken ? Page.BROKEN : Page.UNKNOWN;
        }
        if (credit < 0) {
            return Page.SLOW;
        }
        return credit < PROMPT_RESPONSES ? Page.WORKING : Page.PROMPT;
    }

    private boolean hasFailed(Request request, int slot) {
        return failedPages[slot] == request.page() && firstFailures[slot] != 0;
    }
}
