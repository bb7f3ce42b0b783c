package io.aplomb.balancer.model;

import java.util.Map;
import java.util.Set;

/**
 * Pipes, processors and event loops of the whole process.
 *
 * @param maxPipes {@code maxpipes}, 0 for a quarter of {@code maxconn}
 * @param pipeBytes {@code tune.pipesize}, 0 when left to the program
 * @param cpuMap {@code cpu-map}: the processors of each event loop, these counted from 1
 */
public record KernelTuning(
        int maxPipes, int pipeBytes, Map<Integer, Set<Integer>> cpuMap, LoopTuning loops) {

    public static final KernelTuning NONE = new KernelTuning(0, 0, Map.of(), LoopTuning.DEFAULT);

    public KernelTuning {
        cpuMap = Map.copyOf(cpuMap);
    }
}
