package io.aplomb.databases.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the operand of {@code db import}. */
final class ImportSourceTest {
    @ParameterizedTest
    @CsvSource({
        "postgres://u:hunter2@host/db, has a password",
        "postgres://u:hun/ter2@host/db, has a password",
        "postgres://u@host/db?password=hunter2, has a password",
        "postgres://host/db, is not valid",
        "mysql://u@host, is not valid",
        "redis://u@host/0, is not valid"
    })
    void unsuitableUrl_isRefused_andNotRepeated(String url, String error) {
        assertThatThrownBy(() -> ImportSource.of(url))
                .hasMessageContaining(error)
                .hasMessageNotContaining("ter2");
    }

    @Test
    void urlAndFile_areDistinguished() throws IOException {
        assertThat(ImportSource.of("postgresql://u@[::1]:5433/db?sslmode=require"))
                .isInstanceOf(ImportSource.Server.class);
        assertThat(ImportSource.of("a:b@c.sql"))
                .isEqualTo(new ImportSource.DumpPath(Path.of("a:b@c.sql")));
    }
}
