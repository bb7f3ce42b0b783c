package io.aplomb.system.soak;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.lab.Activation;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ClusterUnderLoad;
import io.aplomb.system.cluster.lab.RestState;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The context of one fault: the cluster, its state before the fault, and the source of all choices.
 */
record Trial(ClusterUnderLoad cluster, RestState before, Random random) {
    /** The longest pause or blackout that the default timing profile tolerates. */
    static final long TOLERATED_MS = 2_000;

    /** Long enough for the silence timeout and the lease of the default profile to expire. */
    static final long BEYOND_LEASE_MS = 3_500;

    private static final long SHORTEST_MS = 200;

    /** Leaves time for the injector to undo the fault within {@link #TOLERATED_MS}. */
    private static final long LONGEST_MS = 1_900;

    /** The time from the start of a brief fault to the earliest check for its effects. */
    private static final long OBSERVATION_MS = 2_600;

    /** An action on one machine. */
    @FunctionalInterface
    interface Action {
        void on(LabMachine machine) throws IOException;
    }

    ClusterLab lab() {
        return cluster.lab();
    }

    /** Chooses the owner of a resource, the leader or any member, in the proportion 2:1:1. */
    LabMachine victim() {
        return switch (random.nextInt(4)) {
            case 0 -> lab().machine(before.leader());
            case 1 -> oneOf(cluster.members());
            default ->
                    lab().machine(
                                    oneOf(List.<Activation>copyOf(before.activations().values()))
                                            .machine());
        };
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a machine's name with its roles, such as {@code n2 (leader, 3 resources)}. */
    String describe(LabMachine machine) {
        String name = machine.name();
        return "%s (%s%d resources)"
                .formatted(
                        name,
                        name.equals(before.leader()) ? "leader, " : "",
                        before.resourcesOn(name).size());
    }

    String describe(List<LabMachine> machines) {
        return machines.equals(cluster.members())
                ? "all"
                : machines.stream().map(this::describe).collect(Collectors.joining(", "));
    }

    /** Returns the impact of a fault by which these machines may be lost with their resources. */
    Impact lossOf(List<LabMachine> machines, String details) {
        List<String> names = machines.stream().map(LabMachine::name).toList();
        List<String> resources =
                names.stream().flatMap(name -> before.resourcesOn(name).stream()).toList();
        return new Impact(details, resources, names, false);
    }

    Impact lossOf(LabMachine machine) {
        return lossOf(List.of(machine), describe(machine));
    }

    /**
     * Applies a fault for a time within the profile, half of the time for the longest one.
     *
     * @return the measured time from before the first action to after the last, in milliseconds
     */
    long briefly(List<LabMachine> machines, Action inject, Action undo) throws Exception {
        long plannedMs =
                random.nextBoolean() ? LONGEST_MS : random.nextLong(SHORTEST_MS, LONGEST_MS);
        long startNs = System.nanoTime();
        for (LabMachine machine : machines) {
            inject.on(machine);
        }
        Polling.pause(plannedMs - elapsedMs(startNs));
        for (LabMachine machine : machines) {
            undo.on(machine);
        }
        long lastedMs = elapsedMs(startNs);
        Polling.pause(OBSERVATION_MS - lastedMs);
        return lastedMs;
    }

    /** Returns the impact of a brief fault: none, unless it lasted longer than is tolerated. */
    Impact afterBrief(List<LabMachine> machines, long lastedMs) {
        String details = "%s for %d ms".formatted(describe(machines), lastedMs);
        return lastedMs <= TOLERATED_MS
                ? Impact.none(details)
                : lossOf(machines, details).asStretched();
    }

    static long elapsedMs(long startNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }
}
