package io.aplomb.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoriesTest {
    @TempDir private Path state;

    private Instant now = Instant.ofEpochSecond(1_800_000_000);

    @Test
    void leastRecentlyUsedHistory_isEvicted() throws IOException {
        for (int i = 0; i < Histories.MAX_HISTORIES; i++) {
            keep("/trial/" + i);
        }
        assertThat(isKept("/trial/0")).isTrue();
        keep("/trial/new");
        assertThat(isKept("/trial/0")).isTrue();
        assertThat(isKept("/trial/1")).isFalse();
    }

    @Test
    void filesOfOneName_haveAHistoryEach() throws IOException {
        keep("/a/haproxy.cfg");
        assertThat(isKept("/b/haproxy.cfg")).isFalse();
        assertThat(isKept("/a/haproxy.cfg")).isTrue();
    }

    @Test
    void histories_areReadableOnlyByOwner() throws IOException {
        keep("/a/haproxy.cfg");
        assertThat(Files.getPosixFilePermissions(state.resolve("documents")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    private void keep(String file) throws IOException {
        of(file).add(HistoryEntry.external(1, 0), new byte[0]);
    }

    private boolean isKept(String file) throws IOException {
        return of(file).newest().isPresent();
    }

    private VersionHistory of(String file) throws IOException {
        now = now.plusSeconds(1);
        return new Histories(state.resolve("documents"), new LocalDisk(), () -> now)
                .of(Path.of(file));
    }
}
