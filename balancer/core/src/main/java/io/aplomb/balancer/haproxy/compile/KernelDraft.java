package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.KernelTuning;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Mutable {@code global} settings for sockets, pipes and CPUs. */
final class KernelDraft {

    final Buffers clientBuffers = new Buffers();
    final Buffers serverBuffers = new Buffers();
    final Map<Integer, Set<Integer>> cpuMap = new HashMap<>();
    final LoopDraft loops = new LoopDraft();
    final ThreadGroups groups = new ThreadGroups();
    boolean multiQueue;
    boolean noSplice;
    boolean noReusePort;
    int maxAccept;
    int maxPipes;
    int pipeBytes;

    /** Socket buffer sizes for one side. */
    static final class Buffers {
        int receiveBytes;
        int sendBytes;
    }

    KernelTuning build() {
        return new KernelTuning(maxPipes, pipeBytes, cpuMap, loops.build());
    }
}
