package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two Galera servers with an arbitrator on a witness. */
@RunsClusters
@Order(9)
class GaleraFailoverTest {
    private static final String CREATE =
            "CREATE TABLE IF NOT EXISTS numbered (id bigint AUTO_INCREMENT PRIMARY KEY)";
    private static final int MAX_INSERTS = 1_000;
    private static final int ABORTS = 5;

    @TempDir private Path directory;

    @Test
    void pairAndArbitrator_loseNoWriteInFailoverOrTotalLoss() throws Exception {
        RequiredTool.path("garbd");
        RequiredTool.path("mariadb-backup");
        try (DatabaseLab lab = DatabaseLab.boot(directory, Launcher.built(), Engine.GALERA, 2)) {
            lab.create("create", "");
            lab.cluster()
                    .await(
                            "the arbitrator",
                            () ->
                                    lab.db("explain main")
                                            .contains("The arbitrator on db3 is connected"));
            insertDuringSchemaChanges(lab);
            accountsThatADumpHasReplacedReturn(lab);
            CommonScenarios scenarios = new CommonScenarios(lab);
            scenarios.killPrimaryServer();
            scenarios.switchover();
            scenarios.killPrimaryAndReplica();
            assertThat(lab.db("history main")).contains("switchover", "bootstrap");
        }
    }

    /** A schema change aborts the inserts in progress, and none may then return a wrong key. */
    private static void insertDuringSchemaChanges(DatabaseLab lab) throws Exception {
        LabMachine writer = lab.primary();
        lab.execute(writer, CREATE);
        AtomicBoolean finished = new AtomicBoolean();
        try (Connection connection = lab.connect(writer);
                Statement statement = connection.createStatement();
                ExecutorService executor = Executors.newSingleThreadExecutor()) {
            Future<?> changes =
                    executor.submit(() -> {
                        while (!finished.get()) {
                            lab.execute(writer, CREATE);
                        }
                        return null;
                    });
            Set<Long> returned = new HashSet<>();
            int aborted = 0;
            try {
                for (int count = 0; count < MAX_INSERTS && aborted < ABORTS; count++) {
                    try {
                        returned.addAll(
                                keys(statement, "INSERT INTO numbered VALUES () RETURNING id"));
                    } catch (SQLTransactionRollbackException _) {
                        aborted++;
                    }
                }
            } finally {
                finished.set(true);
            }
            changes.get();
            assertThat(keys(statement, "SELECT id FROM numbered")).isEqualTo(returned);
            assertThat(aborted).as("inserts that a schema change has aborted").isPositive();
        }
    }

    private static void accountsThatADumpHasReplacedReturn(DatabaseLab lab) throws Exception {
        String accounts = "FROM mysql.global_priv WHERE user = 'mysql'";
        for (LabMachine server : lab.servers()) {
            sql(server, "SET wsrep_on = 0; DELETE %s; FLUSH PRIVILEGES".formatted(accounts));
        }
        for (LabMachine server : lab.servers()) {
            lab.cluster()
                    .await(
                            "the accounts of " + server.name(),
                            () -> sql(server, "SELECT count(*) " + accounts).equals("1\n"));
        }
    }

    private static String sql(LabMachine server, String statements) throws IOException {
        return server.runChecked("mariadb", "-Ne", statements);
    }

    private static Set<Long> keys(Statement statement, String sql) throws SQLException {
        Set<Long> keys = new HashSet<>();
        try (ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                keys.add(rows.getLong(1));
            }
        }
        return keys;
    }
}
