package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.server.PasswordChange;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.util.PasswordUtil;

/** The login roles of a primary, and their passwords. Not thread-safe. */
record Roles(Session session) {
    /** The role whose members may connect to the database of the owner for whom they act. */
    static final String TEMPORARY_USERS = "aplomb_temporary_users";

    /** A stored SCRAM verifier, with its number of iterations and its salt. */
    private static final Pattern VERIFIER =
            Pattern.compile("SCRAM-SHA-256\\$([1-9]\\d{0,5}):([A-Za-z0-9+/]+=*)\\$.*");

    /**
     * Returns a password's verifier as an SQL literal. The server may log a statement, so it gets
     * only the SCRAM verifier of a password.
     */
    static String verifier(String password) {
        return Session.literal(PasswordUtil.encodeScramSha256(password.toCharArray()));
    }

    /** Creates a role, or gives the existing one the options. */
    void define(String name, String options) throws IOException {
        session.execute(
                "%s ROLE \"%s\" %s".formatted(exists(name) ? "ALTER" : "CREATE", name, options));
    }

    boolean exists(String name) throws IOException {
        return session.holds("EXISTS (SELECT FROM pg_roles WHERE rolname = '%s')".formatted(name));
    }

    /**
     * Lets an owner connect to a database of another name. The rule {@code samerole} admits the
     * members of the role that has the database's name, and unlike pg_hba.conf, roles are
     * replicated.
     */
    void admitOwner(OwnedDatabase database) throws IOException {
        String name = database.name();
        if (!exists(name)) {
            session.execute(
                    "CREATE ROLE \"%s\" NOLOGIN ROLE \"%s\"".formatted(name, database.user()));
        } else if (!session.holds(
                "pg_has_role('%s', '%s', 'MEMBER')".formatted(database.user(), name))) {
            throw new IOException(
                    "the role %s exists, and %s must not get its privileges; choose another name for the database"
                            .formatted(name, database.user()));
        }
    }

    /** Performs a stage, and returns false if the owner does not exist. */
    boolean change(PasswordChange change) throws IOException {
        OwnedDatabase database = change.database();
        if (!exists(database.user())) {
            return false;
        }
        switch (change.stage()) {
            case BEGIN -> admitTemporaryUser(database, change.previous());
            case CHANGE -> setPassword(database.user(), change.next());
            case END -> {
                // Dropping the role would break the sessions that it still has.
                if (exists(database.temporaryUser())) {
                    define(database.temporaryUser(), "NOLOGIN PASSWORD NULL");
                }
            }
        }
        return true;
    }

    /**
     * Sets a password unless the role has it. A new salt would invalidate the keys with which the
     * relay moves the role's sessions.
     */
    void setPassword(String name, String password) throws IOException {
        String known =
                session.text(
                        "SELECT rolpassword FROM pg_authid WHERE rolname = '%s'".formatted(name));
        Matcher parts = VERIFIER.matcher(known);
        if (!parts.matches()
                || !known.equals(
                        PasswordUtil.encodeScramSha256(
                                password.toCharArray(),
                                Integer.parseInt(parts.group(1)),
                                Base64.getDecoder().decode(parts.group(2))))) {
            define(name, "PASSWORD " + verifier(password));
        }
    }

    /**
     * Defines a role whose sessions have the owner's settings and act as the owner, so that what
     * they create belongs to the owner. The settings are copied in the catalog, because ALTER ROLE
     * would quote a list such as search_path as one element.
     */
    private void admitTemporaryUser(OwnedDatabase database, String password) throws IOException {
        String user = database.temporaryUser();
        session.execute("BEGIN");
        define(TEMPORARY_USERS, "NOLOGIN");
        define(user, "LOGIN");
        setPassword(user, password);
        session.execute(
                """
                GRANT %3$s, "%2$s" TO "%1$s";
                DELETE FROM pg_db_role_setting WHERE setrole = '"%1$s"'::regrole;
                INSERT INTO pg_db_role_setting SELECT setdatabase, '"%1$s"'::regrole, setconfig
                    FROM pg_db_role_setting WHERE setrole = '"%2$s"'::regrole;
                ALTER ROLE "%1$s" SET role = '%2$s';
                COMMIT
                """
                        .formatted(user, database.user(), TEMPORARY_USERS));
    }

    /** Describes the clients that are logged in as a role. */
    List<String> clients(String name) throws IOException {
        return session
                .rows(
                        """
                        SELECT DISTINCT coalesce(host(client_addr), 'the Unix socket') FROM pg_stat_activity
                        WHERE usename = '%s' AND backend_type = 'client backend' ORDER BY 1
                        """
                                .formatted(name))
                .stream()
                .map(List::getFirst)
                .toList();
    }
}
