package io.aplomb.platform.maintenance;

import io.aplomb.platform.drill.Page;
import io.aplomb.platform.drill.Report;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The replicated state of {@code aplomb maintain}. No machine coordinates: each carries out its own
 * turn, while the next one sends requests, and records what became of them. Immutable.
 *
 * <pre>
 * WAITING -&gt; DRAINING -&gt; RUNNING [-&gt; REBOOTING] -&gt; RETURNING -&gt; REPORTING -&gt; next turn, or ENDED
 *                '------------'------------'--------------'--failure--^
 * </pre>
 *
 * <p>A maintenance without a command is <i>manual</i>: only its first machine has a turn, which
 * stays at RUNNING until the administrator ends it.
 *
 * @param startMs identifies it, in milliseconds since the epoch
 * @param turn the index of the current machine
 * @param failure why it stops at this machine, or an empty text
 * @param requests what clients have noticed in each turn that has ended
 */
public record Maintenance(
        long startMs,
        Order order,
        int turn,
        Stage stage,
        String failure,
        List<Report.Requests> requests) {
    /** After this time, the same command is a new maintenance, and not the rest of a failed one. */
    private static final long RESUME_LIMIT_MS = Duration.ofDays(1).toMillis();

    /**
     * What the administrator has asked for.
     *
     * @param command empty for a manual maintenance
     * @param machines at least two, in the order of their turns
     * @param balancers the machines whose load balancer must run
     * @param pages what the clients request; none at a standby site
     */
    public record Order(
            List<String> command,
            boolean reboot,
            List<String> machines,
            List<String> balancers,
            List<Page> pages) {}

    /** The part of a turn that is in progress. */
    public enum Stage {
        /** The observer starts its clients. */
        WAITING,
        /** The machine checks the others, and gives up its work. */
        DRAINING,
        /** The command runs. */
        RUNNING,
        /** The machine reboots. */
        REBOOTING,
        /** The machine takes up its work, until the redundancy is complete. */
        RETURNING,
        /** The observer ends its clients. */
        REPORTING,
        /** All turns have ended, or one has failed. */
        ENDED
    }

    /** Returns a maintenance that has not begun. */
    public static Maintenance of(long startMs, Order order) {
        return new Maintenance(startMs, order, 0, Stage.WAITING, "", List.of());
    }

    /** Returns the machine whose turn it is, or was last. */
    public String machine() {
        return order.machines.get(turn);
    }

    /** Returns the machine that sends the requests in this turn. */
    public String observer() {
        return order.machines.get((turn + 1) % order.machines.size());
    }

    /** Returns whether the administrator works on one machine, in place of a command. */
    public boolean isManual() {
        return order.command.isEmpty();
    }

    /** Returns whether the machine is out of service until the administrator ends its turn. */
    public boolean isHeld() {
        return isManual() && stage == Stage.RUNNING;
    }

    /** Returns the machines that have a turn. */
    public List<String> maintained() {
        return isManual() ? order.machines.subList(0, 1) : order.machines;
    }

    /** Returns the state in which the machine returns to service. */
    public Maintenance returning() {
        return new Maintenance(startMs, order, turn, Stage.RETURNING, failure, requests);
    }

    /** Returns whether it has not ended. */
    public boolean isActive() {
        return stage != Stage.ENDED;
    }

    /**
     * Returns the state after the success of its stage. That of {@link Stage#REPORTING} is {@link
     * #reported}.
     */
    public Maintenance afterStage() {
        Stage next =
                switch (stage) {
                    case WAITING -> Stage.DRAINING;
                    case DRAINING -> Stage.RUNNING;
                    case RUNNING -> order.reboot ? Stage.REBOOTING : Stage.RETURNING;
                    case REBOOTING -> Stage.RETURNING;
                    case RETURNING -> Stage.REPORTING;
                    case REPORTING, ENDED -> stage;
                };
        return new Maintenance(startMs, order, turn, next, failure, requests);
    }

    /** Returns the state with a failure, unless it has one. */
    public Maintenance failed(String reason, Stage next) {
        return new Maintenance(
                startMs, order, turn, next, failure.isEmpty() ? reason : failure, requests);
    }

    /** Returns the state after the observer's report, which ends the turn. */
    public Maintenance reported(Report.Requests noticed) {
        List<Report.Requests> all = Stream.concat(requests.stream(), Stream.of(noticed)).toList();
        return failure.isEmpty() && turn + 1 < maintained().size()
                ? new Maintenance(startMs, order, turn + 1, Stage.WAITING, "", all)
                : new Maintenance(startMs, order, turn, Stage.ENDED, failure, all);
    }

    /**
     * Returns the maintenance that follows this one, which has ended. After a failure, the same
     * command continues with the machine at which it stopped. Another command begins with that
     * machine, because it may be out of service.
     */
    public Maintenance successor(long nowMs, Order next) {
        if (failure.isEmpty() || !next.machines.contains(machine())) {
            return of(nowMs, next);
        }
        boolean same =
                next.command.equals(order.command)
                        && next.reboot == order.reboot
                        && nowMs - startMs < RESUME_LIMIT_MS;
        List<String> done =
                same
                        ? order.machines.subList(0, turn).stream()
                                .filter(next.machines::contains)
                                .toList()
                        : List.of();
        List<String> machines =
                Stream.of(done, List.of(machine()), next.machines)
                        .flatMap(List::stream)
                        .distinct()
                        .toList();
        return new Maintenance(
                nowMs,
                new Order(next.command, next.reboot, machines, next.balancers, next.pages),
                done.size(),
                Stage.WAITING,
                "",
                done.stream().map(each -> requests.get(order.machines.indexOf(each))).toList());
    }
}
