package io.aplomb.cluster.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.Seeds;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Runs mutated transcript commands, with arguments dropped, duplicated, replaced, truncated and
 * shuffled. A command may fail only with an error result, and must never produce an unreadable CIB.
 */
final class MutatedCommandsTest {

    private static final int RUNS = Seeds.rounds(4000);
    private static final long SEED = 20_260_101L;
    private static final OffsetDateTime NOW = OffsetDateTime.parse("2026-01-01T12:00:00Z");

    private final RecordedAgents agents = new RecordedAgents();
    private final List<List<String>> lines = new ArrayList<>();
    private final List<String> args = new ArrayList<>();

    MutatedCommandsTest() {
        for (Transcript transcript : Transcript.all()) {
            for (Transcript.Section section : transcript.sections()) {
                for (Transcript.Step step : section.steps()) {
                    lines.add(step.args());
                    args.addAll(step.args());
                }
            }
        }
    }

    @Test
    void run_mutatedCommandLines_failsCleanlyOrLeavesReadableCib() {
        Random random = new Random(SEED);
        Element cib = Transcript.base("rich");
        for (int run = 0; run < RUNS; run++) {
            if (run % 40 == 0) {
                cib = Transcript.base("rich");
            }
            List<String> line = mutated(random);
            boolean live = random.nextBoolean();
            PcsResult result = run(cib, line, live);
            if (result instanceof PcsResult.Changed changed) {
                checkReadable(changed.cib(), line);
                cib = changed.cib();
            }
        }
    }

    private PcsResult run(Element cib, List<String> line, boolean live) {
        try {
            return Pcs.run(new PcsRequest(cib, line, live, NOW, agents));
        } catch (RuntimeException e) {
            throw new AssertionError("pcs " + String.join(" ", line), e);
        }
    }

    private static void checkReadable(Element cib, List<String> line) {
        Diagnostics diagnostics = new Diagnostics();
        assertThat(CibReader.readAsWritten(CibWriter.write(cib), "after", diagnostics))
                .as("pcs " + String.join(" ", line) + "\n" + diagnostics.all())
                .isPresent();
    }

    private List<String> mutated(Random random) {
        List<String> line = new ArrayList<>(lines.get(random.nextInt(lines.size())));
        int changes = random.nextInt(3);
        for (int i = 0; i < changes && !line.isEmpty(); i++) {
            int at = random.nextInt(line.size());
            switch (random.nextInt(5)) {
                case 0 -> line.remove(at);
                case 1 -> line.add(at, line.get(at));
                case 2 -> line.set(at, args.get(random.nextInt(args.size())));
                case 3 -> line.add(at, args.get(random.nextInt(args.size())));
                default -> {
                    String arg = line.get(at);
                    line.set(at, arg.substring(0, random.nextInt(arg.length() + 1)));
                }
            }
        }
        return line;
    }
}
