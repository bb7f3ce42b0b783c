package io.aplomb.databases.client;

import io.aplomb.databases.model.Engine;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests imports with real servers. */
@SystemTest
final class DatabaseImportTest {
    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void import_replacesAllOrNothing_onThePrimaryAndTheReplica(
            Engine engine, @TempDir Path directory) throws Exception {
        ImportScenario.run(engine, directory);
    }
}
