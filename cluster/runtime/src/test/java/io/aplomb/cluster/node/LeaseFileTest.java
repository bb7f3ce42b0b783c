package io.aplomb.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a restarted process knows about the lease grants of its predecessor. */
class LeaseFileTest {
    private static final long S = 1_000_000_000L;

    @TempDir private Path state;

    @Test
    void longerDuration_isPersistedBeforeUse() {
        LeaseFile file = new LeaseFile(state, 0);

        assertThat(file.use(5000, S)).isEqualTo(5000);
        assertThat(state.resolve("lease")).hasContent("5000");
        assertThat(new LeaseFile(state, 0).longestMs()).isEqualTo(5000);
    }

    @Test
    void longerDuration_thatCannotBePersisted_isNotUsed() throws IOException {
        Path noDirectory = Files.createFile(state.resolve("full"));
        LeaseFile file = new LeaseFile(noDirectory, 0);

        assertThat(file.use(5000, S)).isEqualTo(2500);
        Files.delete(noDirectory);
        assertThat(file.use(5000, 2 * S)).isEqualTo(5000);
    }

    @Test
    void shorterDuration_isPersistedOnlyAfterLongerGrantsExpire() {
        LeaseFile file = new LeaseFile(state, 0);
        file.use(5000, S);
        assertThat(file.use(3000, 10 * S)).isEqualTo(3000);
        file.poll(15 * S);
        assertThat(new LeaseFile(state, 0).longestMs()).isEqualTo(5000);

        file.poll(15 * S + 1);
        assertThat(new LeaseFile(state, 0).longestMs()).isEqualTo(3000);
        assertThat(file.use(300, 20 * S)).isEqualTo(300);
        file.poll(24 * S);
        assertThat(state.resolve("lease")).doesNotExist();
    }

    @Test
    void damagedFile_impliesTheMaximumDuration() throws IOException {
        Files.writeString(state.resolve("lease"), "\0\0\0\0");

        assertThat(new LeaseFile(state, 0).longestMs()).isEqualTo(30_000);
    }
}
