package io.aplomb.daemon.platform;

import io.aplomb.api.platform.ApplicationStatus;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.CommandRun;
import io.aplomb.api.platform.LogSearch;
import io.aplomb.api.platform.PlatformCommand;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The console's requests about applications, which the platform's service answers on any node. */
public final class ApplicationQueries {
    /** The request for the status of all applications. */
    public static final Operation<Empty, ApplicationStatus[]> STATUS =
            new Operation<>("applications.status", Empty.class, ApplicationStatus[].class);

    /** The request for an application's last lines from all machines, the oldest first. */
    public static final Operation<LogSearch, String[]> LOG =
            new Operation<>("applications.log", LogSearch.class, String[].class);

    /** The request for the history of the load, as the JSON of {@code aplomb history}. */
    public static final Operation<Period, String> HISTORY =
            new Operation<>("applications.history", Period.class, String.class);

    /** Like {@link #HISTORY}, for the last whole minute. It reads no file. */
    public static final Operation<Empty, String> LAST_MINUTE =
            new Operation<>("applications.last-minute", Empty.class, String.class);

    /** The request for the applications' availability, in the form of a monitor's ledger. */
    public static final Operation<Empty, String> LEDGER =
            new Operation<>("applications.ledger", Empty.class, String.class);

    /** The argument of {@link #HISTORY}, in milliseconds since the epoch. */
    public record Period(long fromMs, long toMs, int points) {}

    /** The request to start a command, which goes on without its caller. */
    public static final Operation<Order, CommandRun> START =
            new Operation<>("commands.start", Order.class, CommandRun.class);

    /** The request for the progress of a command, by its id. */
    public static final Operation<String, CommandRun> PROGRESS =
            new Operation<>("commands.progress", String.class, CommandRun.class);

    /** The argument of {@link #START}, with the name of the console's user. */
    public record Order(PlatformCommand command, String author) {}

    private ApplicationQueries() {}

    /** Returns the node to ask, by preference the local one. A witness has no configuration. */
    public static Optional<String> node(PlatformSnapshot snapshot) {
        return node(snapshot, List.of());
    }

    /** Returns the node for a command. Only an application's own machines have its files. */
    static Optional<String> node(PlatformSnapshot snapshot, PlatformCommand command) {
        return node(
                snapshot,
                Optional.ofNullable(snapshot.cluster()).map(ClusterOverview::service).stream()
                        .flatMap(service -> service.applications().stream())
                        .filter(application -> application.name().equals(command.subject()))
                        .flatMap(application -> application.instances().stream())
                        .map(ServiceOverview.ServedInstance::machine)
                        .toList());
    }

    private static Optional<String> node(PlatformSnapshot snapshot, List<String> preferred) {
        return Optional.ofNullable(snapshot.cluster()).map(ClusterOverview::nodes).stream()
                .flatMap(nodes -> nodes.stream().filter(each -> !each.witness()))
                .sorted(
                        Comparator.comparing((NodeStatus each) -> each.isLost())
                                .thenComparing(each -> !preferred.contains(each.name()))
                                .thenComparing(each -> !each.name().equals(snapshot.self())))
                .map(NodeStatus::name)
                .findFirst();
    }
}
