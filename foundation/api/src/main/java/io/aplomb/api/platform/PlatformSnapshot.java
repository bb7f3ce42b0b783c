package io.aplomb.api.platform;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Immutable snapshot of the platform, as seen from one of its machines.
 *
 * @param atMs the time of the snapshot, in epoch milliseconds
 * @param name the cluster's name, or the machine's name if there is no cluster
 * @param self the machine that took the snapshot
 * @param cluster null if this machine is not a cluster member
 * @param machines this machine first, then the others by name
 */
public record PlatformSnapshot(
        long atMs,
        String name,
        String self,
        @Nullable ClusterOverview cluster,
        List<MachineStatus> machines) {

    public PlatformSnapshot {
        machines = List.copyOf(machines);
    }

    /** Returns whether a machine has not answered although the cluster has not lost it. */
    public boolean hasSilentNode() {
        if (cluster == null) {
            return false;
        }
        List<String> silent =
                machines.stream()
                        .filter(machine -> !machine.reachable())
                        .map(MachineStatus::name)
                        .toList();
        return cluster.nodes().stream()
                .anyMatch(node -> !node.isLost() && silent.contains(node.name()));
    }
}
