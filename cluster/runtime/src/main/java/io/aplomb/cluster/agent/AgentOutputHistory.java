package io.aplomb.cluster.agent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Bounded history of recent agent output, kept for troubleshooting. Thread-safe. */
final class AgentOutputHistory {

    /** Number of runs kept per resource. */
    private static final int MAX_RUNS = 8;

    /** Number of trailing characters kept of each output stream. */
    private static final int MAX_CHARACTERS = 4_096;

    /** Number of resources kept. The least recently used is evicted first. */
    private static final int MAX_RESOURCES = 1_000;

    /** In access order, least recently used first. */
    private final Map<String, Deque<PastRun>> runsByResource = new LinkedHashMap<>(16, 0.75f, true);

    /** Records a run if it produced output or failed. */
    synchronized void record(PastRun run) {
        boolean silent = run.output().isEmpty() && run.error().isEmpty();
        if (silent && run.rc() == Ocf.SUCCESS) {
            return;
        }
        Deque<PastRun> runs =
                runsByResource.computeIfAbsent(run.resource(), _ -> new ArrayDeque<>());
        PastRun last = runs.peekLast();
        if (last != null && last.hasSameResult(run)) {
            runs.removeLast(); // a monitor with unchanging output must not evict the other runs
        }
        runs.add(run.truncated(MAX_CHARACTERS));
        if (runs.size() > MAX_RUNS) {
            runs.remove();
        }
        if (runsByResource.size() > MAX_RESOURCES) {
            runsByResource.remove(runsByResource.keySet().iterator().next());
        }
    }

    /** Returns the most recent runs of a resource, oldest first. */
    synchronized List<PastRun> of(String resource) {
        Deque<PastRun> runs = runsByResource.get(resource);
        return runs == null ? List.of() : List.copyOf(runs);
    }
}
