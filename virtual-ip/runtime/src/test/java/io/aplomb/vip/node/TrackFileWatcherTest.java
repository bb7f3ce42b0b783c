package io.aplomb.vip.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.SourcePosition;
import io.aplomb.vip.model.TrackFile;
import io.aplomb.vip.model.TrackFile.InitialValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that tracked files behave as observed in keepalived 2.2.7. */
class TrackFileWatcherTest {

    @TempDir private Path directory;
    private final StatusRecorder recorder = new StatusRecorder();

    @Test
    void file_writtenReplacedAndDeleted_isReportedEachTime() throws Exception {
        Path file = directory.resolve("number");
        try (TrackFileWatcher watch = watch(file, null)) {
            watch.start(true);
            assertThat(recorder.next()).as("absent").isEqualTo("f Value[number=0]");
            Files.writeString(file, "-254\n");
            assertThat(recorder.next()).isEqualTo("f Value[number=-254]");
            Files.writeString(file, "99999999999\n");
            Path other = Files.writeString(directory.resolve("other"), "7\n");
            Files.move(other, file, StandardCopyOption.ATOMIC_MOVE);
            assertThat(recorder.next())
                    .as("out of range passed over")
                    .isEqualTo("f Value[number=7]");
            Files.delete(file);
            assertThat(recorder.next()).isEqualTo("f Value[number=0]");
        }
        assertThat(recorder.isEmpty()).isTrue();
    }

    @Test
    void directory_thatComesLater_isWatchedThen() throws Exception {
        Path file = directory.resolve("later/number");
        try (TrackFileWatcher watch = watch(file, null)) {
            watch.start(true);
            assertThat(recorder.next()).isEqualTo("f Value[number=0]");
            Files.createDirectory(directory.resolve("later"));
            Files.writeString(file, "5\n");
            assertThat(recorder.next()).isEqualTo("f Value[number=5]");
            Files.delete(file);
            assertThat(recorder.next()).isEqualTo("f Value[number=0]");
            Files.delete(directory.resolve("later"));
            Files.createDirectory(directory.resolve("later"));
            Files.writeString(file, "6\n");
            assertThat(recorder.next()).isEqualTo("f Value[number=6]");
        }
    }

    @Test
    void initialValue_isWrittenIfMissingOrOverwriteIsSet() throws Exception {
        Path file = directory.resolve("number");
        try (TrackFileWatcher watch = watch(file, new InitialValue(3, false))) {
            watch.start(true);
        }
        assertThat(file).hasContent("3\n");
        try (TrackFileWatcher watch = watch(file, new InitialValue(4, false))) {
            watch.start(true);
        }
        assertThat(file).hasContent("3\n");
        try (TrackFileWatcher watch = watch(file, new InitialValue(4, true))) {
            watch.start(true);
        }
        assertThat(file).hasContent("4\n");
        assertThat(List.of(recorder.next(), recorder.next(), recorder.next()))
                .containsExactly("f Value[number=3]", "f Value[number=3]", "f Value[number=4]");
    }

    private TrackFileWatcher watch(Path file, @Nullable InitialValue initial) throws Exception {
        TrackFile tracked =
                new TrackFile(
                        "f", file.toString(), 1, false, initial, new SourcePosition("t", 1, 1));
        return new TrackFileWatcher(List.of(tracked), recorder::accept);
    }
}
