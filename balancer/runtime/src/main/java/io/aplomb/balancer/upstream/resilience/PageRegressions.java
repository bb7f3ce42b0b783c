package io.aplomb.balancer.upstream.resilience;

import io.aplomb.api.platform.ProxyStatus.FailingPage;
import io.aplomb.http.PageNames;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The pages of one backend that have become worse: those that have worked and now fail, and those
 * that were prompt and are now slow. A page is identified by its hash. Not thread-safe.
 */
final class PageRegressions {
    /** The pages whose speed is remembered. A page that another one displaces is unknown again. */
    private static final int PAGES = 1024;

    /** Even on a busy site, a long poll is rarely answered at once so many times in a row. */
    private static final int HABIT_RESPONSES = 32;

    /** A page that fails for the first time displaces the one that has failed least recently. */
    private static final int MAX_FAILING = 64;

    /** Each status has this many of them, and one is enough for an alarm. */
    private static final int MAX_REPORTED = 4;

    /** Nothing is known about a page that nobody has requested for an hour. */
    private static final long FORGET_MS = 3_600_000;

    private final int[] pages = new int[PAGES];

    /** The prompt responses in a row. At {@link #HABIT_RESPONSES}, the count stays. */
    private final byte[] promptResponses = new byte[PAGES];

    private final Map<Integer, Failing> failing = new LinkedHashMap<>();
    private long slowed;

    private record Failing(FailingPage page, long lastMs) {}

    void succeeded(int page, boolean slow) {
        if (!failing.isEmpty()) {
            failing.remove(page);
        }
        int slot = Math.floorMod(page, PAGES);
        int prompt = pages[slot] == page ? promptResponses[slot] : 0;
        if (prompt < HABIT_RESPONSES) {
            prompt = slow ? 0 : prompt + 1;
        } else if (slow) {
            slowed++;
        }
        pages[slot] = page;
        promptResponses[slot] = (byte) prompt;
    }

    /**
     * Records an error.
     *
     * @param name gives the method and the target, which a client has chosen
     */
    void failed(int page, Supplier<String> name, long nowMs) {
        Failing known = failing.remove(page);
        if (known != null) {
            failing.put(
                    page,
                    new Failing(
                            new FailingPage(known.page().name(), known.page().failures() + 1),
                            nowMs));
        } else if (hasWorked(page)) {
            if (failing.size() == MAX_FAILING) {
                failing.remove(failing.keySet().iterator().next());
            }
            failing.put(
                    page,
                    new Failing(new FailingPage(PageNames.withoutTokens(name.get()), 1), nowMs));
        }
    }

    private boolean hasWorked(int page) {
        return pages[Math.floorMod(page, PAGES)] == page;
    }

    long slowed() {
        return slowed;
    }

    /** Returns the pages with the most failures in a row. */
    List<FailingPage> failing(long nowMs) {
        failing.values().removeIf(each -> nowMs - each.lastMs() > FORGET_MS);
        return failing.values().stream()
                .map(Failing::page)
                .sorted(Comparator.comparingLong(FailingPage::failures).reversed())
                .limit(MAX_REPORTED)
                .toList();
    }
}
