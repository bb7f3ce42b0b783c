package io.aplomb.databases.model;

import io.aplomb.base.VersionRange;
import java.util.Optional;

/**
 * The versions of the servers whose behavior Aplomb knows. A new series can change what a failover
 * depends on, as MariaDB 12 has changed the values of {@code read_only}. No set is therefore
 * created with a newer one. A set that exists keeps its servers, whatever their version.
 */
public final class KnownVersions {
    /** Since version 13, a standby can change its primary without a restart. */
    public static final VersionRange POSTGRESQL = new VersionRange("PostgreSQL", "13", "18");

    public static final VersionRange MARIADB = new VersionRange("MariaDB", "10.11", "11.8");
    public static final VersionRange MYSQL = new VersionRange("MySQL", "8.4", "9");
    public static final VersionRange REDIS = new VersionRange("Redis", "7.0", "8");
    public static final VersionRange VALKEY = new VersionRange("Valkey", "7.2", "9");

    private KnownVersions() {}

    /**
     * Returns the reason why no set is created with a server, if it is too new.
     *
     * @param version such as {@code 11.8}, or {@code redis 7.0} for the engine Valkey
     */
    public static Optional<String> tooNew(Engine engine, String version) {
        VersionRange range =
                switch (engine) {
                    case POSTGRESQL -> POSTGRESQL;
                    case MARIADB, GALERA -> MARIADB;
                    case MYSQL -> MYSQL;
                    case VALKEY -> version.startsWith("redis") ? REDIS : VALKEY;
                };
        return VersionRange.find(version)
                .filter(range::isTooNew)
                .map(each -> range.refusal(each) + "; install such a version, or a later Aplomb");
    }
}
