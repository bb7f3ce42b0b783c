package io.aplomb.platform.remote;

import io.aplomb.base.VersionRange;
import io.aplomb.databases.model.KnownVersions;
import io.aplomb.platform.compile.Requirement;
import io.aplomb.storage.backup.Destination;
import java.util.Arrays;
import java.util.Optional;

/** The packages of which Aplomb needs certain versions. */
enum PackageVersions {
    POSTGRESQL(
            "postgresql",
            KnownVersions.POSTGRESQL,
            "install postgresql-%s from the PostgreSQL project's repository"
                    .formatted(KnownVersions.POSTGRESQL.newest())),
    MARIADB(
            "mariadb-server",
            KnownVersions.MARIADB,
            "add MariaDB's repository of %s to apt's sources"
                    .formatted(KnownVersions.MARIADB.newest())),
    MYSQL(
            "mysql-server",
            KnownVersions.MYSQL,
            "add Oracle's repository of MySQL 8.4 to apt's sources, or write 'engine: mariadb'"),
    REDIS("redis-server", KnownVersions.REDIS, "add Redis's repository to apt's sources"),
    RESTIC("restic", Destination.RESTIC, "put restic's own build in /usr/local/bin");

    private final String debianPackage;
    private final VersionRange range;

    /** The way to a known version if the distribution has none. */
    final String remedy;

    PackageVersions(String debianPackage, VersionRange range, String remedy) {
        this.debianPackage = debianPackage;
        this.range = range;
        this.remedy = remedy;
    }

    /** Returns the constant of a requirement. An application's own package can have any version. */
    static Optional<PackageVersions> of(Requirement requirement) {
        return Arrays.stream(values())
                .filter(each -> requirement.debianPackage().equals(Optional.of(each.debianPackage)))
                .filter(_ -> !requirement.isOfAnApplication())
                .findFirst();
    }

    /** Returns the range for a package's version, or for a program's line of {@code --version}. */
    VersionRange range(String text) {
        return this == REDIS && !text.startsWith("Redis") && text.contains(" v=")
                ? KnownVersions.VALKEY
                : range;
    }
}
