package io.aplomb.databases.verify;

import static io.aplomb.databases.server.LoopbackSet.execute;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Verification;
import io.aplomb.databases.server.Contents;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.LoopbackSet;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The measurement of tests/bench/verify/run. It requires only that every table is compared. */
@SystemTest
final class ManyTablesSoak {
    private static final int TABLES = Integer.getInteger("aplomb.verify.tables", 2_000);

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "POSTGRESQL"})
    void smallTables_areAllCompared(Engine engine, @TempDir Path directory) throws Exception {
        try (LoopbackSet set = new LoopbackSet(engine, directory, Map.of())) {
            DatabaseServer primary = set.startPrimary();
            DatabaseServer replica = set.startReplica();
            fill(set, replica);
            long startNs = System.nanoTime();
            Verification.Server own = Comparisons.check(primary::contents);
            Verification.Server copy = Comparisons.compare(primary::contents, replica::contents);
            double verifyS = (System.nanoTime() - startNs) / 1e9;
            startNs = System.nanoTime();
            SystemPrograms.run(dump(engine, set, directory));
            double dumpS = (System.nanoTime() - startNs) / 1e9;

            assertThat(own.findings()).isEmpty();
            assertThat(copy.findings()).isEmpty();
            assertThat(copy.tables()).isEqualTo(TABLES);
            System.out.printf(
                    "%s: %.0f tables a second on two servers; %.1f times a dump of one%n",
                    engine, TABLES / verifyS, verifyS / dumpS);
        }
    }

    private static void fill(LoopbackSet set, DatabaseServer replica) throws Exception {
        try (Connection client = set.connect();
                Contents source = set.primary().contents();
                Contents copy = replica.contents()) {
            for (int i = 0; i < TABLES; i++) {
                execute(
                        client,
                        "CREATE TABLE t%d (id INT PRIMARY KEY, v TEXT)".formatted(i),
                        "INSERT INTO t%d VALUES (1, 'x')".formatted(i));
            }
            String mark = source.mark();
            Polling.await("the replay", () -> copy.hasReached(mark), () -> mark);
        }
    }

    private static String[] dump(Engine engine, LoopbackSet set, Path directory) {
        return engine == Engine.POSTGRESQL
                ? new String[] {
                    "pg_dump",
                    "--file=" + directory + "/dump",
                    "postgresql://app:secret@127.0.0.11:%d/app".formatted(set.port())
                }
                : new String[] {
                    "mariadb-dump",
                    "--no-defaults",
                    "--socket=" + directory + "/n1/data/mysqld.sock",
                    "--result-file=" + directory + "/dump",
                    "app"
                };
    }
}
