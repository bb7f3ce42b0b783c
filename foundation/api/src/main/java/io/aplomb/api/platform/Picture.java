package io.aplomb.api.platform;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The platform at a moment, as one of its machines sees it. Immutable.
 *
 * @param atMs that moment, in milliseconds since 1970
 * @param name of the platform: that of its cluster, else of the machine
 * @param self the machine that tells it
 * @param cluster null where this machine belongs to none
 * @param machines this one first, then the others by name
 */
public record Picture(
        long atMs,
        String name,
        String self,
        @Nullable ClusterPart cluster,
        List<MachinePart> machines) {

    /** Keeps a copy. */
    public Picture {
        machines = List.copyOf(machines);
    }
}
