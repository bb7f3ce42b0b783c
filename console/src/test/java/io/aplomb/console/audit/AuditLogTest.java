package io.aplomb.console.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.console.audit.AuditLog.Author;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {

    private static final Author MARIE = new Author("marie", "admin", "127.0.0.1");

    /** Room for about two lines. */
    private static final int SMALL_FILE_BYTES = 300;

    @TempDir private Path directory;

    @Test
    void entry_isOnDiskBeforeTheActionEnds() throws IOException {
        AuditLog log = new AuditLog(directory);
        AuditEntry entry = log.begin(MARIE, 5, "POST /nodes/one/fence");
        assertThat(new AuditLog(directory).newest(10)).containsExactly(entry);
        assertThat(entry.outcome()).isEqualTo("begun");
        log.end(entry, "done: one is off");
        assertThat(new AuditLog(directory).newest(10))
                .containsExactly(entry.ended("done: one is off"));
        assertThat(Files.getPosixFilePermissions(directory.resolve("audit.log")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    /** The console and its command line write concurrently. */
    @Test
    void logsOfTwoProcesses_loseNothing() throws IOException {
        AuditLog one = new AuditLog(directory);
        AuditLog other = new AuditLog(directory);
        for (int i = 0; i < 4; i++) {
            (i % 2 == 0 ? one : other).record(MARIE, i, "action " + i, "done");
        }
        assertThat(one.newest(3))
                .extracting(AuditEntry::what)
                .containsExactly("action 3", "action 2", "action 1");
    }

    @Test
    void partialLine_afterPowerFailure_isOverwritten() throws IOException {
        AuditLog log = new AuditLog(directory);
        log.record(MARIE, 1, "first", "done");
        byte[] cut = "{\"id\":7,\"what\":\"é".getBytes(StandardCharsets.UTF_8);
        try (var file =
                Files.newOutputStream(directory.resolve("audit.log"), StandardOpenOption.APPEND)) {
            file.write(cut, 0, cut.length - 1);
        }
        assertThat(log.newest(10)).extracting(AuditEntry::what).containsExactly("first");
        log.record(MARIE, 2, "second", "done");
        assertThat(Files.readAllLines(directory.resolve("audit.log"))).hasSize(2);
        assertThat(log.newest(10)).extracting(AuditEntry::what).containsExactly("second", "first");
    }

    @Test
    void fullFile_isRotated() throws IOException {
        AuditLog log = new AuditLog(directory, SMALL_FILE_BYTES);
        for (int i = 0; i < 6; i++) {
            log.record(MARIE, i, "action " + i, "done");
        }
        assertThat(Files.size(directory.resolve("audit.log")))
                .isLessThanOrEqualTo(SMALL_FILE_BYTES);
        assertThat(directory.resolve("audit.log.1")).exists();
        assertThat(log.newest(10)).hasSize(6);
    }
}
