package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.system.database.CommonScenarios;
import io.aplomb.system.database.DatabaseLab;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a set of Debian's plain PostgreSQL servers. The soak tests have the slower scenarios. */
@RunsClusters
class PostgresqlFailoverTest {
    @TempDir private Path directory;

    @Test
    void pairAndWitness_loseNoWriteInFailoverOrSwitchover() throws Exception {
        RequiredTool.path("pg_ctlcluster");
        try (DatabaseLab lab =
                DatabaseLab.boot(directory, Launcher.built(), Engine.POSTGRESQL, 2)) {
            assertThat(lab.tryDb("setup main --engine postgres --nodes db1,db2").errors())
                    .contains("did you mean 'postgresql'?");
            // A clone does not bring Debian's configuration along, and must start nevertheless.
            lab.servers().getFirst().runChecked("pg_conftool", "set", "max_connections", "120");
            lab.create("setup", "");
            CommonScenarios scenarios = new CommonScenarios(lab);

            scenarios.killPrimaryServer();
            assertThat(lab.status().primary()).isEqualTo("db2");
            scenarios.switchover();
            scenarios.partitionPrimary();

            assertThat(lab.db("history main")).contains("failover", "switchover", "diverged");
            lab.cluster().awaitStatus(lab.primary(), "Promoted: [ db2 ]");
        }
    }
}
