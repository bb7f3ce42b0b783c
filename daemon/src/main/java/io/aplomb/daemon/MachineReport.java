package io.aplomb.daemon;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.LinkStatus;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.api.platform.SiteStatus;
import io.aplomb.host.rpc.Operation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Immutable status that a machine reports to the others.
 *
 * @param links its node's links to the other nodes
 * @param cluster the cluster as its node sees it, or null if no node is running or it was not
 *     requested
 * @param databases the replica sets as its node sees them, with the live state of its own servers
 *     only
 * @param mirrors likewise, with the live state of its own members only
 * @param site null unless its node is the coordinator of a linked site
 */
record MachineReport(
        MachineStatus machine,
        List<LinkStatus> links,
        @Nullable ClusterOverview cluster,
        List<DatabaseStatus> databases,
        List<MirrorStatus> mirrors,
        @Nullable SiteStatus site) {
    /** The request for a report. Its value says whether to include the cluster. */
    static final Operation<Boolean, MachineReport> REQUEST =
            new Operation<>("machine.report", Boolean.class, MachineReport.class);

    /** Makes an immutable copy of the lists. */
    MachineReport {
        links = List.copyOf(links);
        // A machine with an earlier version sends no databases or mirrors.
        databases = List.copyOf(Objects.requireNonNullElse(databases, List.of()));
        mirrors = List.copyOf(Objects.requireNonNullElse(mirrors, List.of()));
    }

    /** Returns the status of a machine that has never responded. */
    static MachineReport unknown(String name) {
        return new MachineReport(
                new MachineStatus(
                        name, false, "", 0, 0, 0, 0, List.of(), List.of(), List.of(), List.of()),
                List.of(),
                null,
                List.of(),
                List.of(),
                null);
    }

    /** Returns this status marked as unreachable. */
    MachineReport asUnreachable() {
        return new MachineReport(
                machine.asUnreachable(), List.of(), null, List.of(), List.of(), null);
    }
}
