package io.aplomb.platform.trial;

import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.drill.Fault;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Health;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** One event of a drill, with its clients, until the platform has recovered. Not thread-safe. */
final class Trial implements AutoCloseable {
    /** The time for the clients to connect, and for the cluster to take a lost machine's work. */
    private static final Duration SERVICE_LIMIT = Duration.ofSeconds(60);

    private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(5);

    /** A status can be a second old, and a failure takes a moment to be noticed. */
    private static final long STABLE_MS = 3_000;

    private final Cluster cluster;
    private final Desired desired;
    private final RequestLoad requests;
    private final Optional<WriteLoad> writes;
    private long healthySinceMs;

    /** Starts the clients. */
    Trial(
            Cluster cluster,
            Desired desired,
            List<RequestLoad.Page> pages,
            Optional<DrillTable> table) {
        this.cluster = cluster;
        this.desired = desired;
        this.requests = new RequestLoad(pages);
        this.writes = table.map(WriteLoad::new);
    }

    Report.Trial run(Fault fault, Optional<Power> power, Consumer<String> announce)
            throws IOException, SQLException, InterruptedException {
        cluster.await(SERVICE_LIMIT, this::serviceProblem);
        Event event = event(fault, power);
        announce.accept(event.description());
        long startMs = cluster.nowMs();
        Optional<String> problem = event.cause().run();
        healthySinceMs = cluster.nowMs();
        Optional<String> unrecovered = cluster.poll(RECOVERY_LIMIT, this::recoveryProblem);
        Report.Requests measured = requests.finish();
        Optional<Report.Writes> written = Optional.empty();
        if (writes.isPresent()
                && Health.database(cluster.snapshot())
                        .filter(DatabaseStatus::hasPrimary)
                        .isPresent()) {
            written = Optional.of(writes.get().finish(primary()));
        }
        return new Report.Trial(
                fault.kind().label(),
                event.description(),
                measured,
                written,
                healthySinceMs - startMs,
                problem.or(() -> unrecovered).orElse(""));
    }

    private interface Cause {
        /** Causes the event, and returns what went wrong before the platform could recover. */
        Optional<String> run() throws IOException, InterruptedException;
    }

    private record Event(String description, Cause cause) {}

    private Event event(Fault fault, Optional<Power> power) throws IOException {
        Platform platform = desired.platform();
        String address = desired.address().id();
        return switch (fault.kind()) {
            case SWITCHOVER ->
                    command("move the primary from " + primary(), "db", "switchover", Database.SET);
            case ADDRESS ->
                    command(
                            "move the address from " + location(address),
                            "resource",
                            "move",
                            address);
            case APPLICATION -> {
                Instance instance =
                        desired.instances().stream()
                                .filter(each -> each.id().equals(fault.subject()))
                                .findFirst()
                                .orElseThrow();
                yield kill("kill " + instance.id(), location(instance.id()), instance.port());
            }
            case BALANCER ->
                    kill(
                            "kill the balancer on " + location(address),
                            location(address),
                            Entry.HTTP_PORT);
            case DATABASE ->
                    kill(
                            "kill the primary on " + primary(),
                            primary(),
                            platform.database().orElseThrow().port());
            case MACHINE ->
                    new Event(
                            "cut the power of " + fault.subject() + roles(fault.subject()),
                            () -> cut(fault.subject(), power.orElseThrow()));
        };
    }

    private String roles(String machine) throws IOException {
        List<String> roles = new ArrayList<>();
        if (location(desired.address().id()).equals(machine)) {
            roles.add("address");
        }
        if (writes.isPresent() && primary().equals(machine)) {
            roles.add("primary");
        }
        return roles.isEmpty() ? "" : " (" + String.join(", ", roles) + ")";
    }

    private String primary() throws IOException {
        return Health.database(cluster.snapshot())
                .orElseThrow(() -> new IOException("there is no database"))
                .primary();
    }

    private String location(String resource) throws IOException {
        return Health.location(cluster.snapshot(), resource)
                .orElseThrow(() -> new IOException(resource + " is not running"));
    }

    private Event command(String description, String... command) {
        return new Event(
                description,
                () -> {
                    try {
                        cluster.run(List.of(command), Map.of());
                        return Optional.empty();
                    } catch (IOException refused) {
                        return Optional.of(String.valueOf(refused.getMessage()));
                    }
                });
    }

    private Event kill(String description, String machine, int port) {
        return new Event(
                description,
                () -> {
                    cluster.machine(machine).kill(port);
                    return Optional.empty();
                });
    }

    /**
     * The machine stays off until the cluster has noticed, and the clients are served without it.
     */
    private Optional<String> cut(String machine, Power power)
            throws IOException, InterruptedException {
        power.off(machine);
        try {
            return cluster.poll(
                            SERVICE_LIMIT,
                            () ->
                                    Health.isOnline(cluster.snapshot(), machine)
                                            ? Optional.of("the cluster still counted on it")
                                            : serviceProblem())
                    .map(problem -> "while %s was off, %s".formatted(machine, problem));
        } finally {
            power.on(machine);
        }
    }

    private Optional<String> serviceProblem() {
        if (!requests.isServed()) {
            return Optional.of("requests failed or were slow");
        }
        return writes.filter(each -> !each.isServed()).map(_ -> "no write was acknowledged");
    }

    private Optional<String> recoveryProblem() throws IOException {
        Optional<String> problem =
                Health.problems(desired, cluster.snapshot()).stream()
                        .findFirst()
                        .or(this::serviceProblem);
        if (problem.isPresent()) {
            healthySinceMs = cluster.nowMs();
            return problem;
        }
        return Optional.of("the platform is not stable")
                .filter(_ -> cluster.nowMs() - healthySinceMs < STABLE_MS);
    }

    @Override
    public void close() {
        writes.ifPresent(WriteLoad::close);
        requests.close();
    }
}
