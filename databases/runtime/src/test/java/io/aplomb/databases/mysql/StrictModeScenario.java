package io.aplomb.databases.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A migration that creates a table whose rows are too wide for the {@link StrictMode}. */
final class StrictModeScenario {
    private StrictModeScenario() {}

    static void run(EngineScenarios set) throws Exception {
        String columns =
                IntStream.range(0, 60)
                        .mapToObj("c%d VARCHAR(200)"::formatted)
                        .collect(Collectors.joining(", "));
        try (Session client = set.primary().administrator()) {
            client.execute(
                    "SET SESSION innodb_strict_mode = OFF",
                    "CREATE TABLE app.wide (id INT PRIMARY KEY, %s) CHARSET latin1"
                            .formatted(columns),
                    "INSERT INTO app.wide (id) VALUES (7)");
            for (TestNode each : set.replicas()) {
                EngineScenarios.awaitValue(each, "SELECT id FROM app.wide", "7");
                assertThat(each.server().comparableParameters())
                        .containsEntry(StrictMode.VARIABLE, "ON");
            }
            client.execute("DROP TABLE app.wide");
        }
    }
}
