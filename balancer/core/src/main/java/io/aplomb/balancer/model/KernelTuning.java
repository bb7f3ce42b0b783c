package io.aplomb.balancer.model;

import java.util.Map;
import java.util.Set;

/**
 * Process-wide tuning of pipes, CPU affinity and event loops.
 *
 * @param maxPipes {@code maxpipes}, 0 for a quarter of {@code maxconn}
 * @param pipeBytes {@code tune.pipesize}, 0 for automatic
 * @param cpuMap {@code cpu-map}: the CPUs of each event loop, by one-based loop number
 */
public record KernelTuning(
        int maxPipes, int pipeBytes, Map<Integer, Set<Integer>> cpuMap, LoopTuning loops) {

    public static final KernelTuning NONE = new KernelTuning(0, 0, Map.of(), LoopTuning.DEFAULT);

    public KernelTuning {
        cpuMap = Map.copyOf(cpuMap);
    }
}
