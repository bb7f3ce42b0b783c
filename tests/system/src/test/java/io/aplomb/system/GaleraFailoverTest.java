package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.system.database.CommonScenarios;
import io.aplomb.system.database.DatabaseLab;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two Galera servers with an arbitrator on a witness. */
@RunsClusters
class GaleraFailoverTest {
    @TempDir private Path directory;

    @Test
    void pairAndArbitrator_loseNoWriteInFailoverOrTotalLoss() throws Exception {
        RequiredTool.path("garbd");
        RequiredTool.path("mariadb-backup");
        try (DatabaseLab lab = DatabaseLab.boot(directory, Launcher.built(), Engine.GALERA, 2)) {
            lab.create("setup", "");
            lab.cluster()
                    .await(
                            "the arbitrator",
                            () ->
                                    lab.db("explain main")
                                            .contains("The arbitrator on db3 is connected"));
            CommonScenarios scenarios = new CommonScenarios(lab);
            scenarios.killPrimaryServer();
            scenarios.switchover();
            scenarios.killPrimaryAndReplica();
            assertThat(lab.db("history main")).contains("switchover", "bootstrap");
        }
    }
}
