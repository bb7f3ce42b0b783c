package io.aplomb.databases.mysql.backup;

import io.aplomb.base.BundledText;
import io.aplomb.base.ShellQuoting;
import io.aplomb.databases.mysql.AppArmorProfile;
import io.aplomb.databases.mysql.Heartbeat;
import io.aplomb.databases.mysql.Inspector;
import io.aplomb.databases.mysql.Installation;
import io.aplomb.databases.mysql.Instance;
import io.aplomb.databases.mysql.ScratchServer;
import io.aplomb.databases.mysql.Session;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.TemporaryServer;
import io.aplomb.host.backup.BackupEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A temporary MariaDB or MySQL server on a restored copy. Closing it kills it. Not thread-safe. */
final class RestoredServer implements AutoCloseable {
    /**
     * Its first three arguments are the client, the socket and the user. The rest is the reader.
     */
    private static final String REPLAY = BundledText.script(RestoredServer.class, "replay-log.sh");

    private final Account account;
    private final ScratchServer scratch;
    private final TemporaryServer server;

    /** Starts the server. The machine's option files must not lead it to the files of another. */
    RestoredServer(Installation installation, Path work, Path data, List<String> engineOptions)
            throws IOException, InterruptedException {
        for (Path each : List.of(work, data)) {
            // The profiles admit temporary files, whose changing paths would fill them.
            if (!each.startsWith("/var/tmp") && !each.startsWith("/tmp")) {
                AppArmorProfile.admit(installation.server(), AppArmorProfile.directory(each));
            }
        }
        List<String> options = new ArrayList<>(engineOptions);
        options.add("--tmpdir=" + work);
        this.account = installation.account();
        this.scratch = new ScratchServer(installation, data);
        this.server = new TemporaryServer(account, command(scratch, options), work);
    }

    private static List<String> command(ScratchServer scratch, List<String> engineOptions) {
        List<String> options = new ArrayList<>(engineOptions);
        options.addAll(
                List.of(
                        "--innodb-buffer-pool-size=128M",
                        "--skip-log-error",
                        "--slow-query-log=OFF",
                        "--general-log=OFF"));
        Inspector.EXTERNAL_FILES.stream()
                .filter(name -> scratch.installation().option(name).isPresent())
                .forEach(name -> options.add("--%s=%s".formatted(name, scratch.data())));
        return scratch.command(options);
    }

    /**
     * Returns the commands with which an administrator starts the same server on a recovered copy,
     * queries it, and stops the server.
     *
     * @param client the name of the client program
     * @param admin the name of the administration program
     */
    static String instructions(
            ScratchServer scratch, List<String> engineOptions, String client, String admin) {
        List<String> start = command(scratch, engineOptions);
        start.add("--user=" + scratch.installation().account().name());
        String socket = ShellQuoting.quoted("--socket=" + scratch.socket());
        return """
        to start a server without a network, run: %s &
        to query it: %s %s DATABASE
        to stop it: %s %3$s shutdown
        for an exact dump of a database, run instead: aplomb db dump FILE --at TIME\
        """
                .formatted(ShellQuoting.line(start), client, socket, admin);
    }

    /** Connects as the administrator, once the server has recovered. */
    Session connect() throws IOException, InterruptedException {
        return server.await(scratch::connect, Instance::isAccessDenied);
    }

    /**
     * Applies a part of a log. Both programs run under the server's account.
     *
     * @param reader the beginning of the command that prints a log as SQL
     * @param user the server's user as which that account authenticates
     */
    void apply(BinlogReplay part, List<String> reader, String client, String user)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "bash",
                                "-c",
                                REPLAY,
                                "bash",
                                client,
                                scratch.socket().toString(),
                                user));
        command.addAll(reader);
        command.add("--start-position=" + part.start());
        part.stop().ifPresent(offset -> command.add("--stop-position=" + offset));
        command.add(part.file().toString());
        account.run(command, Map.of(), "", Instance.LONG_LIMIT);
    }

    /** Queries the server, runs a last statement, and shuts the server down. */
    BackupEngine.Recovered finish(String statement) throws IOException, InterruptedException {
        BackupEngine.Recovered recovered;
        try (Session session = connect()) {
            recovered = examine(session);
            session.execute(statement, "SHUTDOWN");
        }
        server.awaitShutdown();
        return recovered;
    }

    /**
     * Checks the tables of the restored server, and returns what it contains. MariaDB opens each
     * table to read its row format, so the query finds those that it cannot open.
     */
    private static BackupEngine.Recovered examine(Session session) throws IOException {
        String own =
                "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'aplomb')";
        List<String> damaged =
                session.column(
                        "SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.tables WHERE table_type = 'BASE TABLE' AND row_format IS NULL AND table_schema %s LIMIT 5"
                                .formatted(own));
        if (!damaged.isEmpty()) {
            throw new IOException("the restored server cannot open " + String.join(", ", damaged));
        }
        return new BackupEngine.Recovered(
                session.row(
                                "SELECT COUNT(*) AS n FROM information_schema.schemata WHERE schema_name "
                                        + own)
                        .number("n"),
                Heartbeat.lastWriteMs(session));
    }

    @Override
    public void close() {
        server.close();
    }
}
