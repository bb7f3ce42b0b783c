package io.aplomb.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** PostgreSQL 18, which {@code tests/soak/install-postgresql} unpacks beside Debian's version. */
public final class NewPostgresql {
    private static final Path PROGRAMS = Path.of("/var/cache/aplomb-tests/postgresql-18/bin");

    private NewPostgresql() {}

    /** Returns whether {@code -Dpostgresql=18} asks for it in place of Debian's version. */
    public static boolean isSelected() {
        return "18".equals(System.getProperty("postgresql"));
    }

    /** Returns the directory of its programs, or skips the test if they are missing. */
    public static Path programs() {
        Assumptions.assumeTrue(Files.isDirectory(PROGRAMS), "run tests/soak/install-postgresql");
        return PROGRAMS;
    }

    /**
     * Returns the script that gives a lab's machine the programs where a package would put them.
     */
    public static String installation() {
        return "mkdir -p /usr/lib/postgresql/18/bin; (cd %s; ln -sf $PWD/pg_* $PWD/postgres $PWD/initdb $PWD/psql $PWD/vacuumdb /usr/lib/postgresql/18/bin)"
                .formatted(programs());
    }
}
