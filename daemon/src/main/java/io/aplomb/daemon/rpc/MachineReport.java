package io.aplomb.daemon.rpc;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.LinkStatus;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.daemon.capability.LocalStatus;
import io.aplomb.host.rpc.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Immutable status that a machine reports to the others.
 *
 * @param links its node's links to the other nodes
 * @param cluster the cluster as its node sees it, or null if no node is running or it was not
 *     requested
 * @param capabilities what only it knows about the capabilities
 */
record MachineReport(
        MachineStatus machine,
        List<LinkStatus> links,
        @Nullable ClusterOverview cluster,
        LocalStatus capabilities) {
    /** The request for a report. Its value says whether to include the cluster. */
    static final Operation<Boolean, MachineReport> REQUEST =
            new Operation<>("machine.report", Boolean.class, MachineReport.class);

    /** Makes an immutable copy of the links. */
    MachineReport {
        links = List.copyOf(links);
    }

    /** Returns the status of a machine that has never responded. */
    static MachineReport unknown(String name) {
        return new MachineReport(
                new MachineStatus(
                        name, false, "", 0, 0, 0, 0, List.of(), List.of(), List.of(), List.of(),
                        List.of()),
                List.of(),
                null,
                LocalStatus.NONE);
    }

    /** Returns this status marked as unreachable. */
    MachineReport asUnreachable() {
        return new MachineReport(machine.asUnreachable(), List.of(), null, LocalStatus.NONE);
    }
}
