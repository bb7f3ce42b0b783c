package io.aplomb.daemon;

import io.aplomb.api.platform.ClusterPart;
import io.aplomb.api.platform.ClusterPart.LinkPart;
import io.aplomb.api.platform.MachinePart;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Immutable status that a machine reports to the others. @param links its node's links to the other nodes @param cluster the cluster as its node sees it, or null if no node is running or it was not requested */
record MachineStand(MachinePart machine, List<LinkPart> links, @Nullable ClusterPart cluster) {
    /** Makes an immutable copy of the links. */
    MachineStand {
        links = List.copyOf(links);
    }

    /** Returns the status of a machine that has never responded. */
    static MachineStand unknown(String name) {
        return new MachineStand(
                new MachinePart(
                        name, false, "", 0, 0, 0, 0, List.of(), List.of(), List.of(), List.of()),
                List.of(),
                null);
    }

    /** Returns this status marked as unreachable. */
    MachineStand silent() {
        return new MachineStand(machine.silent(), List.of(), null);
    }
}
