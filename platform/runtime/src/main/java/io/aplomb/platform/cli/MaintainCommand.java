package io.aplomb.platform.cli;

import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.base.ShellQuoting;
import io.aplomb.base.Suggestions;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.compile.BalancerFile;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.drill.Page;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.node.MaintenanceClient;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.SinglePoints;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The command {@code aplomb maintain}. It commits a {@link Maintenance}, and then only shows its
 * progress, so the work goes on without it. Not thread-safe.
 */
final class MaintainCommand {
    private static final Logger LOG = LoggerFactory.getLogger(MaintainCommand.class);

    /** The time for which the local daemon may be away, as in an upgrade of its package. */
    private static final Duration SILENCE_LIMIT = Duration.ofMinutes(5);

    /**
     * The time for which the end of a maintenance waits for a machine that has just been started.
     */
    private static final Duration BOOT_LIMIT = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final PrintStream out;
    private String shown = "";
    private int reported;
    private long outputOffset;

    MaintainCommand(Cluster cluster, PrintStream out) {
        this.cluster = cluster;
        this.out = out;
    }

    /** Begins a maintenance, unless the same is in progress. */
    void begin(Desired desired, List<String> command, boolean reboot, List<String> paths)
            throws IOException, InterruptedException {
        Optional<Maintenance> last = cluster.local().maintenance().state();
        if (last.filter(Maintenance::isActive)
                .map(Maintenance::order)
                .filter(running -> running.command().equals(command) && running.reboot() == reboot)
                .isPresent()) {
            return;
        }
        try (RunLock _ = cluster.lock("maintain")) {
            requireNoneHeld(last);
            requireMovablePrimary();
            commit(desired, last, order(desired, command, reboot, paths));
        }
    }

    /** Takes one machine out of service until {@link #end}, unless that is in progress. */
    void begin(String machine) throws IOException, InterruptedException {
        Optional<Maintenance> last = cluster.local().maintenance().state();
        if (last.filter(it -> isBeforeReturn(it, machine)).isPresent()) {
            return;
        }
        try (RunLock _ = cluster.lock("maintain")) {
            requireNoneHeld(last);
            if (!cluster.local().canStore(RunValue.HELD_RELEASES)) {
                throw new IOException(
                        "a machine has an earlier version of Aplomb; finish the upgrade");
            }
            PlatformSnapshot snapshot = cluster.snapshot();
            Desired desired = applied(snapshot);
            Maintenance.Order order = manualOrder(desired, snapshot, machine);
            requireSpare(snapshot, true);
            if (Health.database(snapshot)
                    .filter(set -> set.primary().equals(machine))
                    .isPresent()) {
                requireMovablePrimary();
                SwitchoverWarnings.print(cluster, out);
            }
            SinglePoints.of(desired.platform())
                    .forEach(each -> out.println("Single point of failure: " + each));
            replace(last, Maintenance.of(System.currentTimeMillis(), order));
        }
    }

    /** Returns a machine to service, also after a maintenance that has failed, or a standby. */
    void end(String machine) throws IOException, InterruptedException {
        var _ =
                cluster.poll(
                        BOOT_LIMIT,
                        () ->
                                cluster.snapshot().machines().stream()
                                        .filter(each ->
                                                each.name().equals(machine) && !each.reachable())
                                        .map(_ -> machine + " does not answer")
                                        .findFirst());
        PlatformSnapshot snapshot = cluster.snapshot();
        Maintenance.Order order = manualOrder(applied(snapshot), snapshot, machine);
        Optional<Maintenance> last = cluster.local().maintenance().state();
        if (last.filter(it -> isManual(it, machine) && !isBeforeReturn(it, machine)).isPresent()) {
            return;
        }
        try (RunLock _ = cluster.lock("maintain")) {
            Optional<Maintenance> own = last.filter(it -> it.isHeld() && isManual(it, machine));
            if (own.isEmpty()) {
                requireNoneHeld(last);
            }
            replace(
                    last,
                    own.orElse(Maintenance.of(System.currentTimeMillis(), order)).returning());
        }
    }

    private static void requireNoneHeld(Optional<Maintenance> last) throws IOException {
        if (last.filter(Maintenance::isHeld).isPresent()) {
            throw new IOException(
                    "%1$s is in maintenance; to return it: aplomb maintain --end %1$s; if it is gone: aplomb maintain --cancel"
                            .formatted(last.orElseThrow().machine()));
        }
    }

    private static boolean isManual(Maintenance state, String machine) {
        return state.isActive() && state.isManual() && state.machine().equals(machine);
    }

    private static boolean isBeforeReturn(Maintenance state, String machine) {
        return isManual(state, machine) && state.stage().compareTo(Maintenance.Stage.RUNNING) <= 0;
    }

    private Desired applied(PlatformSnapshot snapshot) throws IOException {
        return cluster.local()
                .read(RunValue.REVISIONS)
                .last(snapshot.self())
                .orElseThrow(() -> new IOException("no file has been applied; run: aplomb apply"));
    }

    private static Maintenance.Order manualOrder(
            Desired desired, PlatformSnapshot snapshot, String machine) throws IOException {
        List<String> names = snapshot.machines().stream().map(MachineStatus::name).toList();
        if (!names.contains(machine)) {
            throw new IOException(
                    "there is no machine '%s'; %s"
                            .formatted(machine, Suggestions.advice(machine, names)));
        }
        List<String> machines =
                snapshot.machines().stream()
                        .filter(MachineStatus::reachable)
                        .map(MachineStatus::name)
                        .sorted(Comparator.comparing(name -> !name.equals(machine)))
                        .toList();
        if (!machines.contains(machine)) {
            throw new IOException(
                    "%1$s does not answer; start it, and repeat the command, or run: aplomb machine replace %1$s"
                            .formatted(machine));
        } else if (machines.size() == 1) {
            throw new IOException("no other machine could serve meanwhile");
        }
        return new Maintenance.Order(
                List.of(),
                false,
                machines,
                balancers(desired, machines),
                Health.isActive(snapshot) ? Page.of(desired, List.of()) : List.of());
    }

    private static List<String> balancers(Desired desired, List<String> machines) {
        return machines.stream()
                .filter(each -> !desired.file(each, Desired.HAPROXY).isEmpty())
                .toList();
    }

    private void replace(Optional<Maintenance> last, Maintenance next) throws IOException {
        if (!cluster.local().maintenance().replace(last, next)) {
            throw new IOException(
                    "the maintenance has changed meanwhile; to follow it: aplomb maintain");
        }
    }

    /** Fails before the first machine's turn, rather than in the primary's. */
    private void requireMovablePrimary() throws IOException, InterruptedException {
        try {
            if (Health.database(cluster.snapshot()).isPresent()) {
                cluster.databases().requireMovable(Database.SET);
            }
        } catch (CommandFailure refused) {
            throw new IOException(refused.reason(), refused);
        }
    }

    private void commit(Desired desired, Optional<Maintenance> last, Maintenance.Order order)
            throws IOException, InterruptedException {
        long nowMs = System.currentTimeMillis();
        Maintenance next =
                last.map(each -> each.successor(nowMs, order)).orElse(Maintenance.of(nowMs, order));
        List<String> machines = next.order().machines();
        out.printf(
                "Plan: on %s in turn, move the primary and the address, drain, run %s,%s and wait for full redundancy.%n",
                String.join(", ", machines.subList(next.turn(), machines.size())),
                ShellQuoting.line(order.command()),
                order.reboot() ? " reboot," : "");
        new BalancerFile(desired.file(desired.platform().entry().on().getFirst(), Desired.HAPROXY))
                .checkDelay()
                .filter(Duration::isPositive)
                .ifPresent(delay ->
                        out.printf(
                                "Your balancer or DNS gets %d s to follow each departure and return of an entry (check-delay).%n",
                                delay.toSeconds()));
        SinglePoints.of(desired.platform())
                .forEach(each -> out.println("Single point of failure: " + each));
        SwitchoverWarnings.print(cluster, out);
        replace(last, next);
        out.println(
                "It goes on if this command ends. To follow it from any machine: aplomb maintain");
    }

    /** This machine comes last, because its reboot ends the command; before it, the primary. */
    private Maintenance.Order order(
            Desired desired, List<String> command, boolean reboot, List<String> paths)
            throws IOException {
        PlatformSnapshot snapshot = cluster.snapshot();
        Optional<String> primary = Health.database(snapshot).map(DatabaseStatus::primary);
        requireSpare(snapshot, reboot);
        List<String> machines =
                new ArrayList<>(snapshot.machines().stream().map(MachineStatus::name).toList());
        machines.sort(
                Comparator.comparing(snapshot.self()::equals)
                        .thenComparing(each -> primary.equals(Optional.of(each))));
        List<Page> pages = Page.of(desired, paths);
        if (pages.isEmpty()) {
            throw new IOException("no application has that page");
        }
        return new Maintenance.Order(
                command,
                reboot,
                machines,
                balancers(desired, machines),
                Health.isActive(snapshot) ? pages : List.of());
    }

    /** Fails unless the platform can do without any one machine. */
    private static void requireSpare(PlatformSnapshot snapshot, boolean reboot) throws IOException {
        for (MachineStatus each : snapshot.machines()) {
            if (!each.reachable()) {
                throw new IOException(
                        "%1$s is unreachable; bring it back, or run: aplomb machine replace %1$s"
                                .formatted(each.name()));
            }
        }
        if (snapshot.machines().size() == 1) {
            throw new IOException(
                    "no other machine could serve meanwhile; run the command yourself, or add two machines");
        }
        if (snapshot.machines().size() < (reboot ? 3 : 2)) {
            throw new IOException(
                    "the cluster would have no quorum without one of its machines; add a witness");
        }
    }

    /** Ends the maintenance. A command that is running is left to finish. */
    void cancel() throws IOException {
        MaintenanceClient client = cluster.local().maintenance();
        for (Optional<Maintenance> state = client.state();
                state.filter(Maintenance::isActive).isPresent();
                state = client.state()) {
            Maintenance next =
                    state.orElseThrow().failed("it was cancelled", Maintenance.Stage.ENDED);
            if (client.replace(state, next)) {
                out.println(stop(next));
                return;
            }
        }
        out.println("No maintenance is in progress.");
    }

    /**
     * Shows the latest maintenance until it has ended, or waits for the administrator.
     *
     * @throws IOException if it has failed
     */
    void follow() throws IOException, InterruptedException {
        Maintenance state = read();
        for (show(state); state.isActive() && !state.isHeld(); show(state)) {
            cluster.pause();
            state = read();
        }
        if (!state.failure().isEmpty()) {
            throw new IOException(stop(state));
        }
        if (state.isHeld()) {
            out.printf(
                    "%1$s is out of service, and can be turned off. To return it: aplomb maintain --end %1$s%n",
                    state.machine());
            return;
        }
        out.printf(
                "%s; %d of %d requests failed.%n",
                state.isManual()
                        ? state.machine() + " is in service"
                        : "Maintained %d machines".formatted(state.maintained().size()),
                state.requests().stream().mapToLong(Report.Requests::failed).sum(),
                state.requests().stream().mapToLong(Report.Requests::sent).sum());
    }

    private static String stop(Maintenance state) {
        return """
        the maintenance has stopped at %1$s: %2$s
          %1$s may be out of service. To continue with it, repeat the command
          to give up instead: aplomb maintain --end %1$s\
        """
                .formatted(state.machine(), state.failure());
    }

    private Maintenance read() throws IOException, InterruptedException {
        long endMs = cluster.nowMs() + SILENCE_LIMIT.toMillis();
        Optional<Maintenance> state;
        while (true) {
            try {
                state = cluster.local().maintenance().state();
                break;
            } catch (IOException silent) {
                if (shown.isEmpty() || cluster.nowMs() >= endMs) {
                    throw silent;
                }
                cluster.pause();
            }
        }
        return state.orElseThrow(() ->
                new IOException(
                        "there has been no maintenance; to begin one: aplomb maintain -- COMMAND"));
    }

    private void show(Maintenance state) {
        List<String> machines = state.maintained();
        for (; reported < state.requests().size(); reported++) {
            showOutput(state, machines.get(reported));
            outputOffset = 0;
            Report.Requests noticed = state.requests().get(reported);
            out.printf(
                    Locale.ROOT,
                    "[%d/%d] %s: outage %.1f s, %d of %d requests failed%s%n",
                    reported + 1,
                    machines.size(),
                    machines.get(reported),
                    noticed.outageMs() / 1000.0,
                    noticed.failed(),
                    noticed.sent(),
                    noticed.failed() == 0 ? "" : ", the first with: " + noticed.firstFailure());
        }
        String work =
                switch (state.stage()) {
                    case DRAINING -> "move the primary and the address, and drain";
                    case RUNNING -> state.isManual() ? "" : "run the command";
                    case REBOOTING -> "reboot";
                    case RETURNING -> "return to service, and wait for full redundancy";
                    case WAITING, REPORTING, ENDED -> "";
                };
        String line =
                "[%d/%d] %s: %s"
                        .formatted(state.turn() + 1, machines.size(), state.machine(), work);
        boolean changed = !line.equals(shown);
        if (changed && state.stage() != Maintenance.Stage.RUNNING && reported == state.turn()) {
            showOutput(state, state.machine());
        }
        if (changed && !work.isEmpty()) {
            out.println(line);
        }
        shown = line;
        if (state.stage() == Maintenance.Stage.RUNNING) {
            showOutput(state, state.machine());
        }
    }

    private void showOutput(Maintenance state, String machine) {
        MaintenanceClient client = cluster.machine(machine).maintenance();
        try {
            for (byte[] part = client.output(state, outputOffset);
                    part.length > 0;
                    part = client.output(state, outputOffset)) {
                out.write(part, 0, part.length);
                outputOffset += part.length;
            }
            out.flush();
        } catch (IOException away) {
            LOG.debug("{}: {}", machine, away.getMessage()); // the rest follows when it is back
        }
    }
}
