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

    @TempDir private Path folder;

    @Test
    void deed_isOnDiskBeforeItEnds() throws IOException {
        AuditLog log = new AuditLog(folder);
        Deed deed = log.begin(MARIE, 5, "POST /nodes/one/fence");
        assertThat(new AuditLog(folder).newest(10)).containsExactly(deed);
        assertThat(deed.outcome()).isEqualTo("begun");
        log.end(deed, "done: one is off");
        assertThat(new AuditLog(folder).newest(10)).containsExactly(deed.ended("done: one is off"));
        assertThat(Files.getPosixFilePermissions(folder.resolve("audit.log")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    /** The console and its command line write concurrently. */
    @Test
    void logsOfTwoProcesses_loseNothing() throws IOException {
        AuditLog one = new AuditLog(folder);
        AuditLog other = new AuditLog(folder);
        for (int i = 0; i < 4; i++) {
            (i % 2 == 0 ? one : other).note(MARIE, i, "deed " + i, "done");
        }
        assertThat(one.newest(3))
                .extracting(Deed::what)
                .containsExactly("deed 3", "deed 2", "deed 1");
    }

    @Test
    void halfLineOfAPowerCut_isWrittenOver() throws IOException {
        AuditLog log = new AuditLog(folder);
        log.note(MARIE, 1, "first", "done");
        byte[] cut = "{\"id\":7,\"what\":\"é".getBytes(StandardCharsets.UTF_8);
        try (var file =
                Files.newOutputStream(folder.resolve("audit.log"), StandardOpenOption.APPEND)) {
            file.write(cut, 0, cut.length - 1);
        }
        assertThat(log.newest(10)).extracting(Deed::what).containsExactly("first");
        log.note(MARIE, 2, "second", "done");
        assertThat(Files.readAllLines(folder.resolve("audit.log"))).hasSize(2);
        assertThat(log.newest(10)).extracting(Deed::what).containsExactly("second", "first");
    }

    @Test
    void fullFile_isKeptAsAnOlderOne() throws IOException {
        AuditLog log = new AuditLog(folder, SMALL_FILE_BYTES);
        for (int i = 0; i < 6; i++) {
            log.note(MARIE, i, "deed " + i, "done");
        }
        assertThat(Files.size(folder.resolve("audit.log"))).isLessThanOrEqualTo(SMALL_FILE_BYTES);
        assertThat(folder.resolve("audit.log.1")).exists();
        assertThat(log.newest(10)).hasSize(6);
    }
}
