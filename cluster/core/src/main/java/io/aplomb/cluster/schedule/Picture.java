package io.aplomb.cluster.schedule;

import io.aplomb.cluster.model.Element;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Immutable snapshot of the nodes and resource locations in a CIB, before scheduling. @param quorum whether the partition has quorum @param fencing whether nodes can be fenced @param machines the cluster nodes @param copies every primitive, with each clone instance listed separately */
public record Picture(boolean quorum, Fencing fencing, List<Machine> machines, List<Copy> copies) {

    public Picture {
        machines = List.copyOf(machines);
        copies = List.copyOf(copies);
    }

    /** Whether a lost node can be fenced. */
    public enum Fencing {
        /** A device exists and may be used. */
        POSSIBLE,
        /** Fencing is disabled in the configuration. */
        SWITCHED_OFF,
        /** No fence device is configured. */
        NO_DEVICE,
        /** A device exists, but a partition without quorum may not use it. */
        NO_QUORUM
    }

    /** The status of one node. @param unclean whether its state is unknown @param capacity its utilization attributes by name; may be empty */
    public record Machine(
            String name, boolean online, boolean unclean, Map<String, Integer> capacity) {}

    /** The status of one primitive or clone instance. @param resource the configured id, without an instance number @param cloneSet the clone it belongs to @param nodes the nodes on which it is known to be active @param promoted whether it is in the promoted role @param needs its utilization attributes by name @param monitorMs the interval of its first recurring monitor */
    public record Copy(
            String id,
            String resource,
            Optional<String> cloneSet,
            List<String> nodes,
            boolean promoted,
            Map<String, Integer> needs,
            long monitorMs) {
        public Copy {
            nodes = List.copyOf(nodes);
        }
    }

    /** The interval assumed for a resource without a recurring monitor. */
    private static final long USUAL_MONITOR_MS = 10_000;

    /** Reads the status from a CIB. */
    public static Picture of(Element cib, OffsetDateTime now) {
        Cluster cluster = ConfigurationReader.read(cib, now);
        List<Machine> machines = new ArrayList<>();
        for (Node node : cluster.nodes) {
            if (!node.remote && !node.pingOnly) {
                machines.add(
                        new Machine(
                                node.name, node.online, node.unclean, Map.copyOf(node.capacity)));
            }
        }
        List<Copy> copies = new ArrayList<>();
        cluster.resources.forEach(
                resource -> resource.eachPrimitive(primitive -> copies.add(copy(primitive))));
        return new Picture(cluster.haveQuorum, fencing(cluster), machines, copies);
    }

    private static Fencing fencing(Cluster cluster) {
        if (!cluster.settings.fencingEnabled()) {
            return Fencing.SWITCHED_OFF;
        }
        if (!cluster.haveFenceDevice) {
            return Fencing.NO_DEVICE;
        }
        return cluster.canFence(null) ? Fencing.POSSIBLE : Fencing.NO_QUORUM;
    }

    private static Copy copy(Primitive primitive) {
        CloneSet clone = primitive.cloneSet();
        return new Copy(
                primitive.id,
                primitive.baseId(),
                Optional.ofNullable(clone).map(set -> set.id),
                primitive.runningOn.stream().map(node -> node.name).toList(),
                primitive.role == Role.PROMOTED,
                Map.copyOf(primitive.utilization),
                monitorMs(primitive));
    }

    private static long monitorMs(Primitive primitive) {
        return primitive.operations.stream()
                .filter(operation -> Task.MONITOR.equals(operation.attribute("name")))
                .mapToLong(
                        operation ->
                                io.aplomb.base.time.Intervals.millis(
                                        operation.attribute("interval", "0")))
                .filter(interval -> interval > 0)
                .findFirst()
                .orElse(USUAL_MONITOR_MS);
    }
}
