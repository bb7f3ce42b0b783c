package io.aplomb.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDocumentTest {
    private static final String OLD = "old\n";
    private static final String NEW = "new\n";

    @TempDir private Path directory;

    private Path file;
    private Reader reader;
    private Instant now = Instant.ofEpochSecond(1_800_000_000);
    private final InstantSource clock = () -> now;

    @BeforeEach
    void configuration() throws IOException {
        file = directory.resolve("haproxy.cfg");
        Files.createDirectory(directory.resolve("history"));
        write(OLD);
        reader = new Reader(file);
    }

    @Test
    void firstAccess_recordsVersionOneWithoutAuthor() throws IOException {
        assertThat(document().current())
                .isEqualTo(new Version(1, Files.getLastModifiedTime(file).toMillis(), "", ""));
        assertThat(document().text(Optional.empty())).isEqualTo(OLD);
    }

    @Test
    void change_isInForceAndHasItsAuthor() throws IOException {
        assertThat(document().begin(change("a", 1, NEW)))
                .isEqualTo(new PrepareResult(true, true, ""));
        assertThat(document().end("a", true).done()).isTrue();

        assertThat(reader.running).isEqualTo(NEW);
        assertThat(document().current())
                .isEqualTo(new Version(2, now.toEpochMilli(), "anna", "more servers"));
        assertThat(document().text(Optional.of(1))).isEqualTo(OLD);
    }

    @Test
    void change_keepsTheModeOfTheFileAndTheLinkToIt() throws IOException {
        Path target = directory.resolve("target.cfg");
        Files.move(file, target);
        Files.createSymbolicLink(file, target);
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r-----"));

        apply(NEW);

        assertThat(file).isSymbolicLink().hasContent(NEW);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target)))
                .isEqualTo("rw-r-----");
    }

    @Test
    void badText_touchesNothing() throws IOException {
        PrepareResult result = document().begin(change("a", 1, "bad text\n"));

        assertThat(result)
                .isEqualTo(new PrepareResult(false, false, "haproxy.cfg:1:1: error: bad"));
        assertThat(reader.reloads).isZero();
        assertThat(file).hasContent(OLD);
        assertThat(document().versions()).hasSize(1);
    }

    @Test
    void textThatFailsAtTheReload_isRolledBack() throws IOException {
        PrepareResult result = document().begin(change("a", 1, "no port left\n"));

        assertThat(result.done()).isFalse();
        assertThat(result.text()).contains("reader 1 did not take it", "no port left");
        assertThat(file).hasContent(OLD);
        assertThat(reader.running).isEqualTo(OLD);
        assertThat(document().versions()).hasSize(1);
    }

    @Test
    void externalEdit_becomesAVersionAndConflictsWithStaleChanges() throws IOException {
        assertThat(document().current().number()).isEqualTo(1);
        write("by hand\n");

        PrepareResult result = document().begin(change("a", 1, NEW));

        assertThat(result.done()).isFalse();
        assertThat(result.text()).contains("version 2 is in force, not 1");
        assertThat(file).hasContent("by hand\n");
        assertThat(document().begin(change("a", 2, NEW)).done()).isTrue();
    }

    @Test
    void unconfirmedChange_blocksOthersAndExpires() throws IOException {
        assertThat(document().begin(change("a", 1, NEW)).done()).isTrue();

        assertThat(document().begin(change("b", ConfigChange.ANY_VERSION, "third\n")).text())
                .contains("is being changed by anna");
        assertThat(document().current().number()).isEqualTo(1);

        now = now.plus(FileDocument.TIME_TO_CONFIRM);
        assertThat(document().current().number()).isEqualTo(1);
        assertThat(file).hasContent(OLD);
        assertThat(reader.running).isEqualTo(OLD);
        assertThat(document().end("a", true).done()).isFalse();
    }

    @Test
    void unchangedText_reloadsWithoutANewVersion() throws IOException {
        write("by hand\n");
        assertThat(document().begin(change("a", ConfigChange.ANY_VERSION, "by hand\n")))
                .isEqualTo(new PrepareResult(true, false, ""));
        assertThat(reader.running).isEqualTo("by hand\n");
        assertThat(document().versions()).hasSize(1);
    }

    @Test
    void deletedFile_canBeRestored() throws IOException {
        assertThat(document().current().number()).isEqualTo(1);
        Files.delete(file);
        assertThat(document().text(Optional.empty())).isEqualTo(OLD);
        apply(NEW);
        assertThat(file).hasContent(NEW);
    }

    @Test
    void versions_beyondTheLimit_arePrunedOldestFirst() throws IOException {
        for (int i = 0; i < VersionHistory.MAX_VERSIONS + 5; i++) {
            apply("text " + i + "\n");
        }
        List<Version> versions = document().versions();
        assertThat(versions).hasSize(VersionHistory.MAX_VERSIONS);
        assertThat(versions.getFirst().number()).isEqualTo(VersionHistory.MAX_VERSIONS + 6);
        assertThat(document().text(Optional.of(versions.getLast().number()))).startsWith("text ");
        assertThatThrownBy(() -> document().text(Optional.of(1)))
                .hasMessage("there is no version 1; there are 7 to 106");
    }

    @Test
    void largeVersions_arePrunedButKeepOneForRollback() throws IOException {
        String big = "a".repeat((int) VersionHistory.MAX_BYTES / 2);
        for (String text : List.of("1" + big, "2" + big, "3" + big)) {
            apply(text);
        }
        assertThat(document().versions()).extracting(Version::number).containsExactly(4, 3);
    }

    @Test
    void latin1_staysLatin1() throws IOException {
        Files.write(file, "# é\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(document().text(Optional.empty())).isEqualTo("# é\n");
        apply("# éé\n");
        assertThat(Files.readAllBytes(file))
                .isEqualTo("# éé\n".getBytes(StandardCharsets.ISO_8859_1));
    }

    /** A crash before or after any step leaves either the old or the new state. */
    @Test
    void change_interruptedAnywhere_leavesTheOldStateOrTheNewOne() throws IOException {
        List<String> outcomes = new ArrayList<>();
        for (int steps = 0; outcomes.isEmpty() || !outcomes.getLast().equals("whole"); steps++) {
            reset();
            Killer killer = new Killer(steps);
            boolean killed = false;
            try {
                reader.killer = killer;
                FileDocument document = document(new FragileDisk(killer));
                assertThat(document.begin(change("a", 1, NEW)).done()).isTrue();
                assertThat(document.end("a", true).done()).isTrue();
            } catch (Killed _) {
                killed = true;
            }
            reader.killer = new Killer(Integer.MAX_VALUE);
            now = now.plus(FileDocument.TIME_TO_CONFIRM);
            Version current = document().current();

            String text = Files.readString(file);
            assertThat(reader.running).as("after %s steps", steps).isEqualTo(text);
            assertThat(text).isEqualTo(current.number() == 1 ? OLD : NEW);
            assertThat(document().text(Optional.empty())).isEqualTo(text);
            assertThat(directory.resolve("history/pending")).doesNotExist();
            outcomes.add(killed ? text.strip() : "whole");
        }
        // Four steps (pending record, file, reload, rename), each with a crash before and after.
        assertThat(outcomes)
                .containsExactly("old", "old", "old", "old", "old", "old", "old", "new", "whole");
    }

    /** A crash at any step of a rollback leaves the old state. */
    @Test
    void rollback_interruptedAnywhere_leavesTheOldState() throws IOException {
        boolean whole = false;
        for (int steps = 0; !whole; steps++) {
            reset();
            assertThat(document().begin(change("a", 1, NEW)).done()).isTrue();
            Killer killer = new Killer(steps);
            try {
                reader.killer = killer;
                assertThat(document(new FragileDisk(killer)).end("a", false).done()).isTrue();
                whole = true;
            } catch (Killed _) {
                whole = false;
            }
            reader.killer = new Killer(Integer.MAX_VALUE);
            now = now.plus(FileDocument.TIME_TO_CONFIRM);
            assertThat(document().current().number()).isEqualTo(1);
            assertThat(file).as("after %s steps", steps).hasContent(OLD);
            assertThat(reader.running).isEqualTo(OLD);
        }
    }

    private void reset() throws IOException {
        try (var files = Files.newDirectoryStream(directory.resolve("history"))) {
            for (Path each : files) {
                Files.delete(each);
            }
        }
        write(OLD);
        reader = new Reader(file);
        assertThat(document().current().number()).isEqualTo(1);
    }

    private void apply(String text) throws IOException {
        assertThat(document().begin(change("a", ConfigChange.ANY_VERSION, text)).done()).isTrue();
        assertThat(document().end("a", true).done()).isTrue();
    }

    private void write(String text) throws IOException {
        var _ = Files.writeString(file, text);
    }

    private static ConfigChange change(String id, int seen, String text) {
        return new ConfigChange(id, seen, text, "anna", "more servers", List.of("lb1"));
    }

    private FileDocument document() {
        return document(new LocalDisk());
    }

    /** Returns a new instance each time, as each process has its own. */
    private FileDocument document(AtomicFileOperations disk) {
        return new FileDocument(
                file,
                "haproxy",
                List.of(reader),
                new VersionHistory(directory.resolve("history"), disk),
                disk,
                clock);
    }

    /** A fake process that uses the file. */
    private static final class Reader implements ReloadableProcess {
        private final Path file;
        private Killer killer = new Killer(Integer.MAX_VALUE);
        private String running;
        private int reloads;

        Reader(Path file) throws IOException {
            this.file = file;
            this.running = Files.readString(file, StandardCharsets.ISO_8859_1);
        }

        @Override
        public String name() {
            return "reader 1";
        }

        @Override
        public ActionOutcome check(Path which, byte[] content) {
            assertThat(which).isEqualTo(file);
            return new String(content, StandardCharsets.ISO_8859_1).startsWith("bad")
                    ? new ActionOutcome(false, "haproxy.cfg:1:1: error: bad")
                    : new ActionOutcome(true, "");
        }

        @Override
        public ActionOutcome reload() throws IOException {
            killer.step();
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            reloads++;
            if (text.startsWith("no port")) {
                return new ActionOutcome(false, text.strip());
            }
            running = text;
            killer.step();
            return new ActionOutcome(true, "");
        }
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private static final class Killer {
        private int left;

        Killer(int steps) {
            this.left = steps;
        }

        void step() {
            if (left-- <= 0) {
                throw new Killed();
            }
        }
    }

    private record FragileDisk(Killer killer) implements AtomicFileOperations {
        private static final AtomicFileOperations DISK = new LocalDisk();

        @Override
        public void write(Path file, byte[] content) throws IOException {
            killer.step();
            DISK.write(file, content);
            killer.step();
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            killer.step();
            DISK.rename(from, to);
            killer.step();
        }

        @Override
        public void delete(Path file) throws IOException {
            killer.step();
            DISK.delete(file);
            killer.step();
        }
    }
}
