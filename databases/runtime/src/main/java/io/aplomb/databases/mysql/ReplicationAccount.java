package io.aplomb.databases.mysql;

import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The account with which the members log in to each other. It disappears when somebody loads a dump
 * of another server's {@code mysql} database. Not thread-safe.
 */
final class ReplicationAccount {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationAccount.class);
    static final Duration INTERVAL = Duration.ofSeconds(3);

    private final Instance instance;
    private boolean wasMissing;

    ReplicationAccount(Instance instance) {
        this.instance = instance;
    }

    /** Creates the account on this server and on its replicas. */
    void create(Session session) throws IOException {
        session.execute(statements());
    }

    /**
     * Creates the account on this server if two checks in a row, some seconds apart, have missed
     * it. A dump that is still being loaded may contain it. The statements are not logged, because
     * they would wait for a replica that cannot log in.
     */
    void restore() throws IOException {
        Session session = instance.session();
        boolean missing = !has(session, "TRUE");
        // A MySQL replica accepts no change, and gets the account when it is promoted or cloned.
        boolean changeable =
                switch (instance.dialect()) {
                    case MariadbDialect _ -> true;
                    case MysqlDialect _ -> Primary.isWritable(session);
                };
        if (missing && wasMissing && changeable && !Clients.holdGlobalLock(session)) {
            LOG.warn(
                    "{}: restoring the account {}",
                    instance.environment().settings().name(),
                    Accounts.REPLICATION);
            session.executeUnlogged(statements());
        }
        wasMissing = missing;
        // An account of release 1.0.0-rc3 lacks what a dump needs for a view that calls a function.
        if (!missing
                && instance.dialect() instanceof MariadbDialect
                && !has(session, "privilege_type = 'EXECUTE'")
                && !Clients.holdGlobalLock(session)) {
            session.executeUnlogged("GRANT EXECUTE ON *.* TO " + Accounts.REPLICATION);
        }
    }

    /** The privileges in memory are read, so that a lock on the tables does not delay the check. */
    private static boolean has(Session session, String privilege) throws IOException {
        return session.holds(
                "EXISTS (SELECT 1 FROM information_schema.user_privileges WHERE grantee = %s AND %s)"
                        .formatted(
                                Session.literal("'%s'@'%%'".formatted(Accounts.REPLICATION)),
                                privilege));
    }

    private String[] statements() throws IOException {
        Dialect dialect = instance.dialect();
        String identified = dialect.identifiedBy(Accounts.password(instance.environment()));
        return new String[] {
            "DROP USER IF EXISTS " + Accounts.REPLICATION,
            "CREATE USER %s %s REQUIRE SSL".formatted(Accounts.REPLICATION, identified),
            "GRANT %s, %s ON *.* TO %s"
                    .formatted(
                            dialect.replicationPrivileges(),
                            dialect.connectionPrivilege(),
                            Accounts.REPLICATION),
            "GRANT SELECT ON aplomb.* TO " + Accounts.REPLICATION
        };
    }
}
