package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.linux.DirectoryEvents.Event;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryEventsTest {

    @TempDir private Path directory;

    @Test
    void file_isReportedWhenItsWriterIsDone() throws Exception {
        try (DirectoryEvents events = DirectoryEvents.open()) {
            int watch = events.watch(directory.toString());
            Path file = directory.resolve("number");
            try (Writer writer = Files.newBufferedWriter(file)) {
                writer.write("12");
                writer.flush();
                assertThat(events.take()).as("not done yet").isEmpty();
            }
            assertThat(events.take()).containsExactly(new Event.Changed(watch, "number"));
            Files.move(file, directory.resolve("moved"));
            assertThat(events.take())
                    .containsExactly(
                            new Event.Changed(watch, "number"), new Event.Changed(watch, "moved"));
            Files.delete(directory.resolve("moved"));
            assertThat(events.take()).containsExactly(new Event.Changed(watch, "moved"));
        }
    }

    @Test
    void directory_thatIsDeletedOrRenamed_isReportedOnce() throws Exception {
        Path deleted = Files.createDirectory(directory.resolve("deleted"));
        Path renamed = Files.createDirectory(directory.resolve("renamed"));
        try (DirectoryEvents events = DirectoryEvents.open()) {
            int first = events.watch(deleted.toString());
            int second = events.watch(renamed.toString());
            Files.delete(deleted);
            assertThat(events.take()).containsExactly(new Event.DirectoryGone(first));
            Files.move(renamed, directory.resolve("other"));
            assertThat(events.take()).containsExactly(new Event.DirectoryGone(second));
        }
    }

    @Test
    void watch_nonDirectory_throws() throws Exception {
        try (DirectoryEvents events = DirectoryEvents.open()) {
            assertThatThrownBy(() -> events.watch(directory.resolve("absent").toString()))
                    .hasMessageContaining("ENOENT");
            Path file = Files.createFile(directory.resolve("file"));
            assertThatThrownBy(() -> events.watch(file.toString())).hasMessageContaining("ENOTDIR");
        }
    }
}
