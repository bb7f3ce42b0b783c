package io.aplomb.databases.model;

import java.util.List;
import java.util.Optional;

/**
 * A database in a replica set, with the user that owns it.
 *
 * @param secret the name of the secret with the user's password
 * @param extensions the PostgreSQL extensions that it has at least
 */
public record OwnedDatabase(String name, String user, String secret, List<String> extensions) {
    /** The names that the servers or Aplomb use. The owner of some would be an administrator. */
    private static final String RESERVED =
            "mysql|sys|(information|performance)_schema|postgres|template[01]|public|none|pg_.*|aplomb(_.*)?";

    /** Creates a database without extensions. */
    public OwnedDatabase(String name, String user, String secret) {
        this(name, user, secret, List.of());
    }

    /** Returns the database that the setup of a set creates, if there is one. */
    public static Optional<OwnedDatabase> of(Settings settings) {
        return Optional.of(settings.text(Option.DATABASE))
                .filter(name -> !name.isEmpty())
                .map(
                        name ->
                                new OwnedDatabase(
                                        name,
                                        settings.user(),
                                        settings.text(Option.PASSWORD_SECRET)));
    }

    /** Returns why a name cannot be that of a new database and its owner, or empty if it can. */
    public static Optional<String> problem(String name) {
        return name.matches(RESERVED)
                ? Optional.of("the database name '%s' is reserved".formatted(name))
                : Option.DATABASE.problem(name);
    }
}
