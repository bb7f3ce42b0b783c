package io.aplomb.vip.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.SourcePosition;
import io.aplomb.linux.SystemCallException;
import io.aplomb.testkit.Executables;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import io.aplomb.vip.model.TrackProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with real processes that start and exit, detected by both process sources. */
class TrackProcessWatcherTest {

    private static final String UP = " Up[]";
    private static final String DOWN = " Down[]";

    @TempDir private Path directory;
    private Path program;
    private final StatusRecorder recorder = new StatusRecorder();

    /** A unique name, even if two builds run concurrently. */
    @BeforeEach
    void copy() throws IOException {
        String name = "ap" + Long.toString(System.nanoTime() & 0xff_ffff_ffffL, 36);
        program = Executables.make(Files.copy(RequiredTool.path("sleep"), directory.resolve(name)));
    }

    @Test
    @SystemTest
    void reportedProcesses_areNoticed() throws Exception {
        ProcessSource source;
        try {
            source = ConnectorProcessSource.open();
        } catch (SystemCallException refused) {
            Assumptions.abort("no process connector here: " + refused.getMessage());
            return;
        }
        assertStartAndExitDetected(source);
    }

    @Test
    void scannedProcesses_areNoticed() throws Exception {
        assertStartAndExitDetected(new ScanningProcessSource());
    }

    private void assertStartAndExitDetected(ProcessSource source) throws Exception {
        List<TrackProcess> wanted = List.of(process("one", 1), process("two", 2));
        try (TrackProcessWatcher watch =
                new TrackProcessWatcher(wanted, recorder::accept, source)) {
            watch.start();
            assertThat(List.of(recorder.next(), recorder.next()))
                    .containsExactly("one" + DOWN, "two" + DOWN);
            Process first = start();
            Process second = null;
            try {
                assertThat(recorder.next()).isEqualTo("one" + UP);
                second = start();
                assertThat(recorder.next()).isEqualTo("two" + UP);
                first.destroyForcibly();
                assertThat(recorder.next()).isEqualTo("two" + DOWN);
                second.destroyForcibly();
                assertThat(recorder.next()).isEqualTo("one" + DOWN);
            } finally {
                first.destroyForcibly();
                if (second != null) {
                    second.destroyForcibly();
                }
            }
        }
        assertThat(recorder.isEmpty()).isTrue();
    }

    @Test
    void processBeforeTheStart_isKnownFromTheStart() throws Exception {
        Process running = start();
        try (TrackProcessWatcher watch =
                new TrackProcessWatcher(
                        List.of(process("one", 1)),
                        recorder::accept,
                        new ScanningProcessSource())) {
            watch.start();
            assertThat(recorder.isEmpty()).isFalse();
            assertThat(recorder.next()).isEqualTo("one" + UP);
        } finally {
            running.destroyForcibly();
        }
    }

    private Process start() throws IOException {
        return new ProcessBuilder(program.toString(), "300").start();
    }

    private TrackProcess process(String name, int quorum) {
        return new TrackProcess(
                name,
                program.getFileName().toString(),
                List.of(),
                TrackProcess.ParameterMatch.NONE,
                false,
                0,
                false,
                quorum,
                Integer.MAX_VALUE,
                0,
                0,
                new SourcePosition("t", 1, 1));
    }
}
