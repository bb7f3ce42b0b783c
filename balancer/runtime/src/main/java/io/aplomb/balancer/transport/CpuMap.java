package io.aplomb.balancer.transport;

import io.aplomb.linux.Affinity;
import io.aplomb.linux.SystemCallException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * CPU affinity of the event loops ({@code cpu-map}). Restores the affinity of loops that a reload
 * no longer maps.
 */
final class CpuMap {

    private static final Logger LOG = LoggerFactory.getLogger(CpuMap.class);

    /** Each loop's affinity before it was first changed. */
    private final Map<Loop, Set<Integer>> original = new ConcurrentHashMap<>();

    /**
     * Sets the affinity of a loop.
     *
     * @param processors the processors, or null to restore the original set
     */
    void apply(Loop loop, @Nullable Set<Integer> processors) {
        Set<Integer> target = processors == null ? original.get(loop) : processors;
        if (target != null) {
            loop.run(() -> bind(loop, target));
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
