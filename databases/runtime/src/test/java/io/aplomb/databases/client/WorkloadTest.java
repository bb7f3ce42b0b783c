package io.aplomb.databases.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.DatabaseWorkload.ClientSession;
import io.aplomb.api.platform.DatabaseWorkload.LockWait;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.LoopbackSet;
import io.aplomb.host.time.Poll;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the statistics and the waits that real servers report. */
@SystemTest
final class WorkloadTest {
    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void workload_namesTheSlowAndTheFrequentStatement_andWhoBlocksWhom(
            Engine engine, @TempDir Path directory) throws Exception {
        check(engine, directory);
    }

    static void check(Engine engine, Path directory) throws Exception {
        boolean postgresql = engine == Engine.POSTGRESQL;
        Map<String, String> parameters = postgresql ? Map.of() : Map.of("performance_schema", "ON");
        try (LoopbackSet set = new LoopbackSet(engine, directory, parameters)) {
            DatabaseServer server = set.startPrimary();
            ClientTest.sql(
                    set.login(),
                    false,
                    "CREATE TABLE stock (id int PRIMARY KEY, n int); INSERT INTO stock VALUES (1, 0);"
                            + IntStream.range(0, 30)
                                    .mapToObj("SELECT n FROM stock WHERE id = %d;"::formatted)
                                    .collect(Collectors.joining())
                            + (postgresql ? "SELECT pg_sleep(1);" : "SELECT SLEEP(1);"));

            DatabaseWorkload before = server.workload();
            assertThat(
                            server.checkAccess(
                                    OwnedDatabase.of(set.primaryNode().settings()).orElseThrow()))
                    .isEmpty();

            DatabaseWorkload workload = server.workload();
            assertThat(workload.frequent())
                    .as("without Aplomb's own check")
                    .containsExactlyInAnyOrderElementsOf(before.frequent());

            assertThat(workload.waits()).isEmpty();
            assertThat(workload.frequent().getFirst().statement())
                    .containsPattern("stock.* = (\\$1|\\?)");
            assertThat(workload.frequent().getFirst().calls()).isEqualTo(30);
            assertThat(workload.slowest())
                    .isSortedAccordingTo(
                            Comparator.comparing(each -> -each.totalMs() / each.calls()))
                    .allMatch(each -> each.database().equals("app"))
                    .anyMatch(each ->
                            each.statement().matches("(?i).*sleep.*")
                                    && each.totalMs() >= 990
                                    && each.totalMs() < 900_000);
            checkWait(set, "UPDATE stock SET n = 2");
            if (!engine.isGroup()) { // Galera aborts the transaction instead
                checkWait(set, "ALTER TABLE stock ADD m int");
            }
        }
    }

    private static void checkWait(LoopbackSet set, String statement) throws Exception {
        try (ExecutorService threads = Executors.newSingleThreadExecutor();
                Connection waiter = set.connect();
                Connection holder = set.connect()) {
            LoopbackSet.execute(holder, "BEGIN", "UPDATE stock SET n = n + 1");
            Future<?> blocked =
                    threads.submit(() -> {
                        LoopbackSet.execute(waiter, statement);
                        return true;
                    });
            // InnoDB refreshes its tables only if nobody has read them for 0.1 s.
            List<LockWait> waits = new ArrayList<>();
            Poll poll = new Poll(Polling.LIMIT, 200);
            while (waits.isEmpty()) {
                poll.pauseOrFail("no wait is reported");
                set.primary().workload().waits().stream()
                        .filter(each -> !each.blockers().isEmpty())
                        .forEach(waits::add);
            }

            assertThat(waits).hasSize(1);
            assertThat(waits.getFirst().session().statement()).isEqualTo(statement);
            assertThat(waits.getFirst().blockers())
                    .extracting(ClientSession::id, ClientSession::idle)
                    .containsExactly(tuple(id(set, holder), true));
            LoopbackSet.execute(holder, "ROLLBACK");
            blocked.get();
        }
    }

    private static long id(LoopbackSet set, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                set.login().engine() == Engine.POSTGRESQL
                                        ? "SELECT pg_backend_pid()"
                                        : "SELECT CONNECTION_ID()")) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }
}
