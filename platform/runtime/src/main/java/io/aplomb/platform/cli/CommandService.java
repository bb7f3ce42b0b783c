package io.aplomb.platform.cli;

import io.aplomb.api.platform.PlatformCommand;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.daemon.platform.ApplicationQueries;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.LocalSession;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The service that runs the console's commands, with the command line's code. Thread-safe. */
public final class CommandService implements DaemonService {

    private final CommandRuns runs = new CommandRuns();

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        var _ =
                operations
                        .on(
                                ApplicationQueries.START,
                                order ->
                                        runs.start(
                                                EventJournal.nodeName(System.getenv()),
                                                order.toString(),
                                                out ->
                                                        run(
                                                                order.command(),
                                                                cluster(order.author(), out),
                                                                out)))
                        .on(ApplicationQueries.PROGRESS, runs::progress);
    }

    private static Cluster cluster(String author, PrintStream out) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("SUDO_USER", author);
        environment.put(LocalSession.AUTHOR, author + "@console");
        return new DaemonCluster(environment, line -> out.println(Applier.INDENT + line));
    }

    static void run(PlatformCommand command, Cluster cluster, PrintStream out)
            throws CommandFailure, IOException, InterruptedException {
        String name = command.subject();
        AppCommands app =
                new AppCommands(cluster, Map.of(), InputStream.nullInputStream(), out, out);
        MaintainCommand maintain = new MaintainCommand(cluster, out);
        switch (command.kind()) {
            case BEGIN_MAINTENANCE -> {
                maintain.begin(name);
                maintain.follow();
            }
            case END_MAINTENANCE -> {
                maintain.end(name);
                maintain.follow();
            }
            case RESTART -> app.restart(name);
            case ROLLBACK -> app.rollBack(name, Optional.of(command.release()));
            case SHOW_PAGE ->
                    new AppMaintenance(cluster, out).on(name, AppMaintenance.defaultPage());
            case HIDE_PAGE -> new AppMaintenance(cluster, out).off(name);
            case BACKUP -> cluster.backups().backUp(name);
        }
    }

    @Override
    public void stopping() {
        runs.interrupt();
    }
}
