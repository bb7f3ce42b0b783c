package io.aplomb.daemon;

import io.aplomb.api.platform.ClusterPart;
import io.aplomb.api.platform.ClusterPart.LinkPart;
import io.aplomb.api.platform.MachinePart;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a machine tells the others of itself.
 *
 * @param links of its node to the others
 * @param cluster as its node sees it; null where none runs, or nobody asked for it
 */
record MachineStand(MachinePart machine, List<LinkPart> links, @Nullable ClusterPart cluster) {
    /** Keeps a copy. */
    MachineStand {
        links = List.copyOf(links);
    }

    /** Of a machine that never answered. */
    static MachineStand unknown(String name) {
        return new MachineStand(
                new MachinePart(
                        name, false, "", 0, 0, 0, 0, List.of(), List.of(), List.of(), List.of()),
                List.of(),
                null);
    }

    /** What was known last of a machine that does not answer now. */
    MachineStand silent() {
        return new MachineStand(machine.silent(), List.of(), null);
    }
}
