package io.aplomb.databases.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Verification;
import io.aplomb.databases.model.Verification.Verdict;
import io.aplomb.databases.server.Contents;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests the comparison on a model of a primary and a lagging replica. Between any two calls, the
 * application writes a few rows, whose values keep returning to earlier ones.
 */
final class ComparisonTest {
    private static final int ROWS = 300;
    private static final int BUSY_ROWS = 8;
    private static final String QUIET_ROW = "150";

    private static final class Model {
        final Random random;
        final Map<String, String> primary = new HashMap<>();
        final Map<String, String> replica = new HashMap<>();
        final List<Map.Entry<String, String>> log = new ArrayList<>();
        int applied;
        String held = "";
        boolean locks = true;

        /**
         * Whether a row changes and changes back after each mark, and the replica halts in between.
         */
        boolean flickers;

        boolean losesHolds;
        Optional<String> latestObstacle = Optional.empty();
        long bytesPerSecond = Long.MAX_VALUE;

        Model(long seed) {
            random = new Random(seed);
            for (int i = 0; i < ROWS; i++) {
                primary.put(Integer.toString(i), "a");
            }
            replica.putAll(primary);
        }

        void step() {
            if (flickers) {
                return;
            }
            for (int i = random.nextInt(6); i > 0; i--) {
                String row = Integer.toString(random.nextInt(BUSY_ROWS));
                if (!(locks && row.equals(held))) {
                    log.add(Map.entry(row, List.of("a", "b", "").get(random.nextInt(3))));
                    apply(primary, log.getLast());
                }
            }
            for (int i = random.nextInt(12); i > 0 && applied < log.size(); i--) {
                apply(replica, log.get(applied++));
            }
        }

        static void apply(Map<String, String> rows, Map.Entry<String, String> write) {
            rows.compute(
                    write.getKey(), (_, _) -> write.getValue().isEmpty() ? null : write.getValue());
        }

        Verification.Server compare() throws InterruptedException {
            return new Comparison(
                            new Comparison.Copy("a", new Server(this, primary)),
                            new Comparison.Copy("b", new Server(this, replica)),
                            new Comparison.Limits(
                                    bytesPerSecond, Duration.ofMinutes(1), Duration.ZERO),
                            new Comparison.Observer() {
                                @Override
                                public Optional<String> obstacle(boolean latest) {
                                    return latest ? latestObstacle : Optional.empty();
                                }

                                @Override
                                public void progress(String line) {}
                            })
                    .run();
        }
    }

    private record Server(Model model, Map<String, String> data) implements Contents {
        @Override
        public List<Table> tables() {
            return List.of(new Table("t", "columns", ROWS, ""));
        }

        @Override
        public Chunk chunk(String table, String cursor, int rows) {
            int first = cursor.isEmpty() ? 0 : Integer.parseInt(cursor);
            String next = first + 100 > ROWS ? "" : Integer.toString(first + 100);
            return new Chunk(table, Integer.toString(first / 100), next, false);
        }

        @Override
        public Rows summary(Chunk chunk) {
            Rows rows = rows(chunk);
            return new Rows(Map.of("", rows.digests().toString()), rows.sizeBytes(), false);
        }

        @Override
        public Rows rows(Chunk chunk) {
            model.step();
            Map<String, String> rows = new TreeMap<>(data);
            rows.keySet()
                    .removeIf(
                            row -> Integer.parseInt(row) / 100 != Integer.parseInt(chunk.range()));
            return new Rows(rows, rows.size(), false);
        }

        @Override
        public String row(String table, String row) {
            model.step();
            return row.equals(DEFINITION) ? "columns" : data.getOrDefault(row, ABSENT);
        }

        @Override
        public String mark() {
            model.step();
            int mark = model.log.size();
            if (model.flickers && !(model.locks && model.held.equals(QUIET_ROW))) {
                model.log.add(Map.entry(QUIET_ROW, "briefly"));
                model.log.add(Map.entry(QUIET_ROW, "a"));
            }
            return Integer.toString(mark);
        }

        @Override
        public boolean hasReached(String mark) {
            int end = Math.min(model.log.size(), Integer.parseInt(mark) + (model.flickers ? 1 : 0));
            while (model.applied < end) {
                Model.apply(model.replica, model.log.get(model.applied++));
            }
            return true;
        }

        @Override
        public String hold(String table, String row, long replicaClockMs) {
            model.held = row;

            return row(table, row);
        }

        @Override
        public boolean release() throws IOException {
            model.held = "";
            if (model.losesHolds) {
                throw new IOException("the lock was lost");
            }
            return true;
        }

        @Override
        public void close() {}
    }

    @Test
    void equalCopies_duringWrites_areEqual() throws Exception {
        for (long seed = 0; seed < 100; seed++) {
            assertThat(new Model(seed).compare().findings()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void row_thatAlwaysChangesBackBetweenTheReads_isEqualOnlyBecauseOfTheHold() throws Exception {
        for (boolean locks : List.of(true, false)) {
            Model model = new Model(1);
            model.flickers = true;
            model.locks = locks;

            assertThat(model.compare().verdict())
                    .isEqualTo(locks ? Verdict.EQUAL : Verdict.DIFFERENT);
        }
    }

    @Test
    void oneChangedMissingOrSurplusRow_duringWrites_isFound() throws Exception {
        for (int seed = 0; seed < 90; seed++) {
            Model model = new Model(seed);
            String row = Integer.toString(seed % 3 == 0 ? ROWS : BUSY_ROWS + seed * 3);
            Model.apply(model.replica, Map.entry(row, seed % 3 == 1 ? "" : "changed"));

            assertThat(model.compare().verdict()).as("seed %d", seed).isEqualTo(Verdict.DIFFERENT);
        }
    }

    @Test
    void difference_withoutAHoldOrAfterAFailover_isNeitherReportedNorEqual() throws Exception {
        Model unlocked = new Model(1);
        unlocked.losesHolds = true;
        Model failedOver = new Model(1);
        failedOver.latestObstacle = Optional.of("the primary has changed");

        for (Model model : List.of(unlocked, failedOver)) {
            model.replica.put(QUIET_ROW, "changed");
            assertThat(model.compare().verdict()).isEqualTo(Verdict.INCOMPLETE);
        }
    }

    @Test
    void rate_isLimited() throws Exception {
        Model model = new Model(1);
        model.bytesPerSecond = ROWS * 10;
        long startNs = System.nanoTime();

        model.compare();

        assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                .isGreaterThan(Duration.ofMillis(90));
    }
}
