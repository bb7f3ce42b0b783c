package io.aplomb.balancer.transport;

import io.aplomb.linux.Affinity;
import io.aplomb.linux.SystemCallException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binds loops to processors ({@code cpu-map}), and frees those that a reload no longer names. */
final class CpuMap {

    private static final Logger LOG = LoggerFactory.getLogger(CpuMap.class);

    /** What each loop had before it was first bound. */
    private final Map<Loop, Set<Integer>> original = new ConcurrentHashMap<>();

    /**
     * @param processors null for those it began with
     */
    void place(Loop loop, @Nullable Set<Integer> processors) {
        Set<Integer> wanted = processors == null ? original.get(loop) : processors;
        if (wanted != null) {
            loop.run(() -> bind(loop, wanted));
        }
    }

    private void bind(Loop loop, Set<Integer> processors) {
        try {
            original.putIfAbsent(loop, Affinity.get());
            Affinity.set(processors);
        } catch (SystemCallException refused) {
            LOG.warn(
                    "cpu-map: thread {} cannot run on {}: {}",
                    loop.index() + 1,
                    processors,
                    refused.reason());
        }
    }
}
