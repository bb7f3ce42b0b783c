package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a set of Debian's plain MariaDB servers. The soak tests have the slower scenarios. */
@RunsClusters
class MariadbFailoverTest {
    @TempDir private Path directory;

    @Test
    void pairAndWitness_loseNoWriteInFailoverOrSwitchover() throws Exception {
        RequiredTool.path("mariadbd");
        try (DatabaseLab lab = DatabaseLab.boot(directory, Launcher.built(), Engine.MARIADB, 2)) {
            lab.create("create", "");
            CommonScenarios scenarios = new CommonScenarios(lab);
            scenarios.killPrimaryServer();
            assertThat(lab.status().primary()).isEqualTo("db2");
            scenarios.switchover();
            scenarios.partitionPrimary();
            assertThat(lab.db("history main")).contains("failover", "switchover", "diverged");
        }
    }
}
