package io.aplomb.cluster.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.model.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the scheduler's decisions with those of Pacemaker 2.1.5 for 270 states. */
class PacemakerCorpusTest {

    /**
     * States whose decision or output differs. docs/internals/scheduler.md gives the reasons; this
     * list may only shrink.
     */
    private static final Set<String> KNOWN_DIFFERENCES = Set.of("promoted-with-blocked");

    @Test
    void decisions_ofTheCorpus_areThoseOfPacemaker() throws IOException {
        Path directory = corpus();
        assumeTrue(
                Files.exists(directory),
                "an optional corpus, which is not part of the repository, is missing");
        List<String> different = new ArrayList<>();
        int exact = 0;
        for (Path file : states(directory)) {
            String name = file.getFileName().toString().replace(".xml", "");
            Path expected = directory.resolve("summary/" + name + ".summary");
            if (report(file).equals(Files.readString(expected))) {
                exact++;
            } else {
                different.add(name);
            }
        }
        System.out.println("scheduler corpus: " + exact + " exact, others: " + different);
        assertThat(different).isSubsetOf(KNOWN_DIFFERENCES);
    }

    private static Path corpus() {
        Path here = Path.of("").toAbsolutePath();
        while (!Files.exists(here.resolve("mvnw")) && here.getParent() != null) {
            here = here.getParent();
        }
        return here.resolveSibling("shared/golden/pacemaker");
    }

    private static List<Path> states(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("xml"))) {
            return files.sorted().toList();
        }
    }

    private static String report(Path file) throws IOException {
        Diagnostics diagnostics = new Diagnostics();
        Element cib =
                CibReader.read(Files.readString(file), file.toString(), diagnostics)
                        .orElseThrow(() -> new AssertionError(diagnostics.render()));
        String date = cib.attribute("execution-date");
        Instant now = date == null ? Instant.now() : Instant.ofEpochSecond(Long.parseLong(date));
        var time =
                new WhatIf.Time(
                        OffsetDateTime.ofInstant(now, ZoneOffset.UTC),
                        date == null ? WhatIf.Time.Origin.CLOCK : WhatIf.Time.Origin.STATE,
                        Optional.empty());
        return WhatIf.run(
                        cib,
                        new WhatIf.Request(
                                time, WhatIf.Depth.SIMULATE, List.of(), List.of(), false, false))
                .text();
    }
}
