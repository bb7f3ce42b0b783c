package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.admin.DatabaseAdminClient;
import io.aplomb.databases.model.Engine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.AdminSocket;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a set of Debian's plain PostgreSQL servers. The soak tests have the slower scenarios. */
@RunsClusters
@Order(10)
class PostgresqlFailoverTest {
    @TempDir private Path directory;

    @Test
    void pairAndWitness_loseNoWriteInFailoverOrSwitchover_andAreRestoredToATime() throws Exception {
        List.of("pg_ctlcluster", "restic").forEach(RequiredTool::path);
        try (DatabaseLab lab =
                DatabaseLab.boot(directory, Launcher.built(), Engine.POSTGRESQL, 2)) {
            assertThat(lab.tryDb("create main --engine postgres --machines db1,db2").errors())
                    .contains("did you mean 'postgresql'?");
            // A clone does not bring Debian's configuration along, and must start nevertheless.
            lab.servers().getFirst().runChecked("pg_conftool", "set", "max_connections", "120");
            lab.create("create", "");
            CommonScenarios scenarios = new CommonScenarios(lab);

            scenarios.killPrimaryServer();
            assertThat(lab.status().primary()).isEqualTo("db2");
            scenarios.switchover();
            scenarios.partitionPrimary();

            assertThat(lab.db("history main")).contains("failover", "switchover", "diverged");
            lab.cluster().awaitStatus(lab.primary(), "Promoted: [ db2 ]");

            restoreToATime(lab);
        }
    }

    private void restoreToATime(DatabaseLab lab) throws Exception {
        backup(lab, "add-destination vault " + directory.resolve("vault"));
        backup(lab, "create main db:main --to vault --every 9999d");
        lab.execute(lab.primary(), "CREATE TABLE after_the_backup AS SELECT 1");
        Instant beforeMistake = Instant.now().plusMillis(10);
        lab.cluster().await("that time", () -> Instant.now().isAfter(beforeMistake));
        lab.execute(lab.primary(), "DROP TABLE after_the_backup");
        new DatabaseAdminClient(AdminSocket.of(lab.primary()).channel())
                .setParameters("main", Map.of("work_mem", "9MB"));

        backup(lab, "restore main --time %s --confirm db:main".formatted(beforeMistake));

        lab.awaitWrite();
        lab.execute(lab.primary(), "TABLE after_the_backup");
        lab.execute(
                lab.primary(), "DO $$ BEGIN ASSERT current_setting('work_mem') = '9MB'; END $$");
    }

    private static void backup(DatabaseLab lab, String arguments) throws IOException {
        AdminSocket.Result result =
                AdminSocket.of(lab.cluster().machine("db3"))
                        .within(Duration.ofMinutes(5))
                        .ask(("backup " + arguments).split(" "));
        assertThat(result.succeeded()).as(() -> result.text() + lab.details()).isTrue();
    }
}
