package io.aplomb.databases.postgresql;

import io.aplomb.api.admin.Counters;
import io.aplomb.databases.server.TemporaryServer;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.backup.BackupEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A temporary server on a recovered copy, whose socket every account can reach. Not thread-safe.
 *
 * @param work the directory of its socket
 */
record PostgresqlCopy(TemporaryServer server, Path work) implements BackupEngine.Copy {
    /** Only the daemon is the superuser, and all others need a password. */
    static final String ACCESS_RULES =
            "local all %s peer map=daemon\nlocal all all scram-sha-256\n"
                    .formatted(Session.MONITOR);

    /** Returns the text of pg_ident.conf that belongs to those rules. */
    static String userMap() throws IOException {
        return "daemon \"%s\" %s\n".formatted(SystemAccount.current().name(), Session.MONITOR);
    }

    private Session connect(String database, Duration timeout) throws IOException {
        return Session.local(work.resolve(".s.PGSQL.5432"), Session.MONITOR, database, timeout);
    }

    @Override
    public Counters counters(List<String> databases) throws IOException {
        return new Sequences(this::connect).read(databases);
    }

    /** A dump needs the rows that forced row security would hide from the owner. */
    @Override
    public Path admit(Map<String, String> passwords) throws IOException {
        try (Session session = connect("postgres", Duration.ofMinutes(1))) {
            for (Map.Entry<String, String> owner : passwords.entrySet()) {
                new Roles(session)
                        .define(
                                owner.getKey(),
                                "LOGIN BYPASSRLS PASSWORD " + Roles.verifier(owner.getValue()));
            }
        }
        return work;
    }

    @Override
    public void close() {
        server.close();
    }
}
