package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests of the writes to a watchdog, using a regular file so that no test can reset the machine.
 */
class WatchdogTest {
    @TempDir private Path directory;

    @Test
    void open_regularFile_hasNoTimeoutAndRecordsWrites() throws Exception {
        Path file = Files.createFile(directory.resolve("watchdog"));
        try (Watchdog watchdog = Watchdog.open(file.toString(), 10)) {
            assertThat(watchdog.timeoutS()).isEmpty();
            watchdog.feed();
            watchdog.feed();
            assertThat(Files.readString(file)).isEqualTo("..");
            watchdog.disarm();
        }
        assertThat(Files.readString(file)).as("ends with the magic letter").isEqualTo("..V");
    }

    @Test
    void open_missingDevice_throwsWithoutCreatingIt() {
        Path file = directory.resolve("nothing");
        assertThatThrownBy(() -> Watchdog.open(file.toString(), 10))
                .isInstanceOfSatisfying(
                        SystemCallException.class,
                        refused ->
                                assertThat(refused.errno()).isEqualTo(SystemCallException.ENOENT));
        assertThat(file).doesNotExist();
    }
}
