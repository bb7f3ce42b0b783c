package io.aplomb.databases.mysql.galera;

import io.aplomb.databases.mysql.Session;
import java.io.IOException;

/**
 * The account with which a donor's {@code mariadb-backup} reads its own server. It disappears when
 * somebody loads a dump of another server's {@code mysql} database. Not thread-safe.
 */
final class TransferAccount {
    private final String name;
    private boolean wasMissing;

    /** The name is that of the system's account which runs the server. */
    TransferAccount(String name) {
        this.name = name;
    }

    /** Creates the account on all servers. */
    void create(Session session) throws IOException {
        session.execute(statements());
    }

    /** Creates the account if two checks in a row have missed it; a dump may still be loading. */
    void restore(Session session) throws IOException {
        boolean missing =
                !session.holds(
                        "EXISTS (SELECT 1 FROM information_schema.user_privileges WHERE grantee = %s AND privilege_type = 'RELOAD')"
                                .formatted(Session.literal("'%s'@'localhost'".formatted(name))));
        if (missing && wasMissing) {
            session.executeUnlogged(statements());
        }
        wasMissing = missing;
    }

    private String[] statements() {
        String user = Session.literal(name) + "@localhost";
        return new String[] {
            "CREATE USER IF NOT EXISTS %s IDENTIFIED VIA unix_socket".formatted(user),
            "GRANT RELOAD, PROCESS, LOCK TABLES, BINLOG MONITOR ON *.* TO " + user
        };
    }
}
