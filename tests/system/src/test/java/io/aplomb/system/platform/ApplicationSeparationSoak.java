package io.aplomb.system.platform;

import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repeats the part of {@link ApplicationSeparationTest} about databases with the other engines. */
@SystemTest
@Timeout(900)
class ApplicationSeparationSoak {
    private static final String CLIENT =
            "mariadb -p$DATABASE_PASSWORD -h $DATABASE_HOST -P $DATABASE_PORT -u %s -D %s -Ne";

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "galera"})
    void application_reachesOnlyItsOwnDatabase(String engine) throws Exception {
        RequiredTool.path("mariadb");
        SeparatedApplications.inLab(
                directory,
                "/^files:/d; s/postgresql/" + engine + "/",
                platform -> {
                    platform.checkDatabases(CLIENT);
                    platform.checkChangedPassword(CLIENT, "SET PASSWORD = PASSWORD('other')");
                });
    }
}
