package io.aplomb.databases.mysql;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Settings;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.util.Map;

/** Runs on MySQL 8.4, or with {@code -Daplomb.mysql=9} on 9. See tests/soak/README.md. */
@SystemTest
final class MysqlServerSoak extends EngineScenarios {
    @Override
    Settings settings() {
        Path programs =
                Path.of(
                        "/var/cache/aplomb-tests/mysql-"
                                + System.getProperty("aplomb.mysql", "8.4"),
                        "bin");
        Path _ = RequiredTool.built(programs.resolve("mysqld"));
        return new Settings("db", Engine.MYSQL, Map.of())
                .with(Option.PROGRAM_DIRECTORY, programs.toString());
    }
}
