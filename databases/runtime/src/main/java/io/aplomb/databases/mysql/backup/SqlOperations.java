package io.aplomb.databases.mysql.backup;

import io.aplomb.api.admin.Counters;
import io.aplomb.databases.mysql.AutoIncrements;
import io.aplomb.databases.mysql.Dialect;
import io.aplomb.databases.mysql.Installation;
import io.aplomb.databases.mysql.Instance;
import io.aplomb.databases.mysql.ScratchServer;
import io.aplomb.databases.mysql.Session;
import io.aplomb.host.backup.BackupEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The {@link BackupEngine.Sql} of MariaDB, MySQL and Galera.
 *
 * @param options those with which the engine starts on a restored copy
 */
record SqlOperations(Installation installation, Instance instance, List<String> options)
        implements BackupEngine.Sql {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @Override
    public Counters counters(List<String> databases) throws IOException {
        try (Session session = instance.connect(LIMIT)) {
            return new AutoIncrements(session).read(databases);
        }
    }

    @Override
    public int advance(Counters issued) throws IOException {
        try (Session session = instance.connect(LIMIT)) {
            return new AutoIncrements(session).advance(issued);
        }
    }

    @Override
    public BackupEngine.Copy serve(Path work, Path data) throws IOException, InterruptedException {
        // The socket is in the data directory.
        installation.account().run("chmod", "go=x", "--", data.toString());
        RestoredServer server = new RestoredServer(installation, work, data, options);
        try {
            return new Copy(
                    server,
                    server.connect(),
                    new ScratchServer(installation, data).socket(),
                    instance.dialect());
        } catch (IOException | InterruptedException failed) {
            server.close();
            throw failed;
        }
    }

    private record Copy(RestoredServer server, Session session, Path socket, Dialect dialect)
            implements BackupEngine.Copy {
        @Override
        public Counters counters(List<String> databases) throws IOException {
            return new AutoIncrements(session).read(databases);
        }

        @Override
        public Path admit(Map<String, String> passwords) throws IOException {
            for (Map.Entry<String, String> owner : passwords.entrySet()) {
                session.execute(
                        "ALTER USER IF EXISTS %s@'%%' %s REQUIRE NONE ACCOUNT UNLOCK"
                                .formatted(
                                        Session.literal(owner.getKey()),
                                        dialect.identifiedBy(owner.getValue())));
            }
            session.execute("SET GLOBAL read_only = ON");
            return socket;
        }

        @Override
        public void close() {
            session.close();
            server.close();
        }
    }
}
