package io.aplomb.databases.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A kind of database server and its way of replication. */
public enum Engine {
    /** PostgreSQL with streaming replication. */
    POSTGRESQL(5432),
    /** MariaDB with GTIDs and semi-synchronous replication. */
    MARIADB(3306),
    /** MySQL with GTIDs and semi-synchronous replication. */
    MYSQL(3306),
    /** MariaDB with Galera's certification-based replication, and one writer. */
    GALERA(3306),
    /** Valkey, or Redis 7.0 or later, with asynchronous replication. */
    VALKEY(6379);

    private final int defaultPort;

    Engine(int defaultPort) {
        this.defaultPort = defaultPort;
    }

    /** Returns the TCP port on which the server usually listens. */
    public int defaultPort() {
        return defaultPort;
    }

    /** Returns the engine of a copy at another site, or in a drill. */
    public Engine ofCopy() {
        return this == GALERA ? MARIADB : this;
    }

    /** Returns the name that users write. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the engine with a {@link #label}. */
    public static Optional<Engine> of(String label) {
        return Arrays.stream(values()).filter(each -> each.label().equals(label)).findFirst();
    }
}
