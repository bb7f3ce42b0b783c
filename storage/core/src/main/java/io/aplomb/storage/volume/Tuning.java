package io.aplomb.storage.volume;

import java.util.Map;
import java.util.TreeMap;

/**
 * The options that make a volume heal faster. None of them caches data or delays a write.
 * docs/internals/storage.md has the reasons, and the options that were rejected.
 */
public final class Tuning {
    private static final Map<String, String> OPTIONS =
            Map.of(
                    // Each heal is a long sequence of requests, and by default one runs at a time.
                    "cluster.shd-max-threads", "8",
                    // By default, one thread of a brick serves all heals. While requests wait for
                    // it, the other threads poll the queue, and occupy the processors.
                    "performance.enable-least-priority", "off");

    private Tuning() {}

    /** Returns the options that a volume lacks. A value that the administrator has set stays. */
    public static Map<String, String> missingOptions(Definition volume) {
        Map<String, String> missing = new TreeMap<>(OPTIONS);
        if (volume.replicas() == 1) {
            // Gluster refuses this option for a volume without copies.
            missing.remove("cluster.shd-max-threads");
        }
        missing.keySet().removeAll(volume.options().keySet());
        return missing;
    }
}
