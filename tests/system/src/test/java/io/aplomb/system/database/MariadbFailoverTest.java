package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.lab.machine.LabMachine;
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
            checkUnknownVersion(lab);
            lab.create("create", "");
            CommonScenarios scenarios = new CommonScenarios(lab);
            scenarios.killPrimaryServer();
            assertThat(lab.status().primary()).isEqualTo("db2");
            scenarios.switchover();
            scenarios.partitionPrimary();
            assertThat(lab.db("history main")).contains("failover", "switchover", "diverged");
        }
    }

    private static void checkUnknownVersion(DatabaseLab lab) throws Exception {
        for (LabMachine each : lab.servers()) {
            each.runChecked(
                    "sh",
                    "-ec",
                    """
                    mkdir -m 755 /usr/lib/next
                    printf '#!/bin/sh\\necho mariadbd Ver 12.3.2-MariaDB' >/usr/lib/next/mariadbd
                    chmod 755 /usr/lib/next/mariadbd
                    """);
        }
        String create = "create main --engine mariadb --machines db1,db2";
        assertThat(lab.tryDb(create + " --program-directory /usr/lib/next").text())
                .contains("db1: MariaDB 12.3 is too new", "db2: MariaDB 12.3 is too new");
    }
}
