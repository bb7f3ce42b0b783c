package io.aplomb.cluster.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.GoldenFiles;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that command lines give the same results as pcs 0.11.5. {@code APLOMB_GOLDEN_RECORD=true}
 * rewrites the transcripts from the real program. {@code APLOMB_PCS_ALL=true} compares all commands
 * with it, instead of the first few of each file, at nearly a second each. {@code APLOMB_OURS}
 * names a directory that receives Aplomb's results, for use with a diff tool.
 */
final class TranscriptTest {

    private static final int SAMPLE = 2;

    private static final OffsetDateTime NOW = OffsetDateTime.parse("2026-01-01T12:00:00Z");

    private final RecordedAgents agents = new RecordedAgents();

    static List<Transcript> transcripts() {
        return Transcript.all();
    }

    private Outcome ours(Element cib, Transcript.Step step) {
        return Outcome.of(
                Pcs.run(new PcsRequest(cib, step.args(), step.isLive(), NOW, agents)), cib);
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void run_commandLines_matchTranscript(Transcript transcript) throws IOException {
        String expected = transcript.text();
        for (Transcript.Section section : transcript.sections()) {
            Element cib = Transcript.base(section.base());
            for (Transcript.Step step : section.steps()) {
                Outcome outcome = ours(cib, step);
                replace(step, outcome.block(cib, step.isCompared()));
                cib = outcome.after();
            }
        }
        String actual = System.getenv("APLOMB_OURS");
        if (actual != null) {
            Files.writeString(Path.of(actual, transcript.toString()), transcript.text());
        }
        assertThat(transcript.text()).isEqualTo(expected);
    }

    private static void replace(Transcript.Step step, List<String> block) {
        step.block().clear();
        step.block().addAll(block);
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    @Execution(ExecutionMode.CONCURRENT)
    @SystemTest
    void run_commandLines_matchRealPcs(Transcript transcript, @TempDir Path directory)
            throws IOException, InterruptedException {
        String unavailableReason = RealPcs.unavailableReason(directory);
        Assumptions.assumeTrue(unavailableReason.isEmpty(), unavailableReason);
        RealPcs real = new RealPcs(directory);
        String expected = transcript.text();
        if (GoldenFiles.isRecording() || "true".equals(System.getenv("APLOMB_PCS_ALL"))) {
            for (Transcript.Section section : transcript.sections()) {
                runReal(section, Integer.MAX_VALUE, real);
            }
        } else {
            runReal(transcript.sections().getFirst(), SAMPLE, real);
        }
        if (GoldenFiles.isRecording()) {
            Files.writeString(transcript.file(), transcript.text());
        } else {
            assertThat(transcript.text()).isEqualTo(expected);
        }
    }

    private void runReal(Transcript.Section section, int atMost, RealPcs real)
            throws IOException, InterruptedException {
        Element cib = Transcript.base(section.base());
        List<Transcript.Step> steps = section.steps();
        for (Transcript.Step step : steps.subList(0, Math.min(atMost, steps.size()))) {
            Outcome outcome = step.isCompared() ? real.run(cib, step.args()) : ours(cib, step);
            replace(step, outcome.block(cib, step.isCompared()));
            cib = outcome.after();
        }
    }
}
