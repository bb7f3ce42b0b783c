package io.aplomb.platform.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.plan.Step;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parameters that a plan derives from the machines' memory. */
class DatabaseTuningTest {
    private static final String PLAIN =
            """
            name: portal
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, n3: 192.0.2.13}
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [n1], command: ./server}
            database: {engine: postgresql, on: [n1, n2]}
            """;
    private static final String TUNED = PLAIN.replace("n2]}", "n2], tune: true}");
    private static final Map<String, Integer> LARGE = Map.of("n1", 64, "n2", 64);

    private static Platform site(String text) {
        Diagnostics diagnostics = new Diagnostics();
        return PlatformReader.read("platform.yaml", text, _ -> true, diagnostics)
                .orElseThrow(() -> new AssertionError(diagnostics.render()))
                .main();
    }

    private static Plan plan(String before, String after, Map<String, Integer> gib) {
        return new RunningSite(site(before), LARGE).withMemory(gib).plan(site(after));
    }

    /** Returns the parameters that a plan sets, which are none if it leaves them alone. */
    private static Map<String, String> parameters(Plan plan) {
        for (Step step : plan.steps()) {
            if (step instanceof Step.Perform perform
                    && perform.operation() instanceof PlatformOperation.SetParameters it
                    && it.set().equals(Database.SET)) {
                return it.parameters();
            }
        }
        return Map.of();
    }

    @Test
    void existingPlatform_onlyGetsANote() {
        Plan plan = plan(PLAIN, PLAIN, LARGE);

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.notes())
                .singleElement()
                .asString()
                .contains("with 'tune: true'", "shared_buffers=12288MB");
        assertThat(plan(PLAIN, TUNED.replace("true", "false"), LARGE).notes()).isEmpty();
        assertThat(plan(PLAIN, PLAIN, Map.of("n1", 4, "n2", 4)).notes()).isEmpty();
    }

    @Test
    void tune_setsWhatTheFileLeavesOpen() {
        Plan plan =
                plan(
                        PLAIN,
                        TUNED.replace(
                                "true",
                                "true, settings: {shared_buffers: 1GB, max_connections: 400}"),
                        LARGE);

        assertThat(parameters(plan))
                .containsOnly(
                        entry("shared_buffers", "1GB"),
                        entry("max_connections", "400"),
                        entry("effective_cache_size", "36864MB"),
                        entry("maintenance_work_mem", "1024MB"),
                        entry("work_mem", "15MB"),
                        entry("shared_preload_libraries", "pg_stat_statements"));
        assertThat(plan.notes())
                .singleElement()
                .asString()
                .contains("48.0 GiB", "work_mem=15MB")
                .doesNotContain("shared_buffers");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "16 | 16 | '' | 7680M",
                "16 | 8 | '' | 3840M",
                "1 | 16 | '' | 256M",
                "16 | 16 | , limits: {memory: 6G} | 5120M",
                "16 | 16 | , limits: {memory: 6G}, workers: {mail: ./mail} | 1920M"
            })
    void buffer_followsTheTightestMachine(int first, int second, String keys, String expected) {
        String file = TUNED.replace("postgresql", "mariadb").replace("./server", "./server" + keys);

        assertThat(
                        parameters(
                                plan(
                                        file.replace("true", "false"),
                                        file,
                                        Map.of("n1", first, "n2", second))))
                .containsOnly(
                        entry("innodb_buffer_pool_size", expected),
                        entry("performance_schema", "ON"));
    }

    @Test
    void smallChange_orAMachineThatIsDown_restartsNothing() {
        assertThat(parameters(plan(TUNED, TUNED + "valkey: {on: [n1, n2]}\n", LARGE))).isEmpty();
        assertThat(plan(TUNED, TUNED, Map.of("n1", 64)).steps()).isEmpty();
        assertThat(
                        parameters(
                                plan(
                                        TUNED,
                                        TUNED
                                                + "valkey: {on: [n1, n2], settings: {maxmemory: 20gb}}\n",
                                        LARGE)))
                .containsEntry("shared_buffers", "8192MB");
    }

    @Test
    void lab_isNeverTuned() {
        Plan plan =
                new RunningSite(site(PLAIN).inLab(Set.of()), LARGE)
                        .plan(site(TUNED).inLab(Set.of()));

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.notes()).isEmpty();
    }
}
