package io.aplomb.databases.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownVersionsTest {
    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, 18, 19",
        "MARIADB, 10.11, 12.0",
        "GALERA, 11.8, 11.10",
        "MYSQL, 9.7, 26.7",
        "VALKEY, redis 8.2, redis 9.0",
        "VALKEY, valkey 9.1, valkey 10.0"
    })
    void tooNew_refusesOnlyALaterSeries(Engine engine, String known, String later) {
        assertThat(KnownVersions.tooNew(engine, known)).isEmpty();
        assertThat(KnownVersions.tooNew(engine, later).orElseThrow())
                .containsIgnoringCase(later + " is too new");
    }
}
