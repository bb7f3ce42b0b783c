package io.aplomb.cache.varnishd;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * A file of src/test/resources/transcripts: a VCL program, a line {@code ---}, and steps. The lines
 * of the steps are:
 *
 * <pre>
 * &#64; a rule of the {@link TestOrigin}
 * &gt; a request
 * $ a management command
 * ~ a request, which is repeated until the response is the expected one
 * &lt; the result of the line before, recorded from varnishd
 * </pre>
 */
record Transcript(Path file) {
    static List<Transcript> all() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/transcripts"))) {
            return files.sorted().map(Transcript::new).toList();
        }
    }

    String expected() throws IOException {
        return Files.readString(file);
    }

    /** Runs the steps, and returns the text of the file with the actual results. */
    String play(CacheUnderTest cache, TestOrigin origin) throws Exception {
        String[] sections = expected().split("(?m)^---\n", 2);
        List<String> steps = sections[1].lines().toList();
        origin.reset(
                steps.stream()
                        .filter(line -> line.startsWith("@ "))
                        .map(line -> line.substring(2))
                        .toList());
        String backends = "backend one { .host = \"127.0.0.1\"; .port = \"$ONE\"; }\n";
        String program =
                (sections[0].contains("vcl 4.") ? "" : "vcl 4.1; import std; " + backends)
                        + sections[0];
        assertThat(
                        cache.command(
                                "vcl.inline "
                                        + this
                                        + " << END\n"
                                        + program.replace("$ONE", "" + origin.ports[0])
                                                .replace("$TWO", "" + origin.ports[1])
                                        + "END"))
                .startsWith("200");
        assertThat(cache.command("vcl.use " + this)).startsWith("200");
        StringBuilder out = new StringBuilder(sections[0] + "---\n");
        for (int i = 0; i < steps.size(); i++) {
            String line = steps.get(i);
            if (!line.startsWith("< ")) {
                out.append(line)
                        .append('\n')
                        .append(step(cache, line, i + 1 < steps.size() ? steps.get(i + 1) : ""));
            }
        }
        return out.toString();
    }

    private String step(CacheUnderTest cache, String line, String next) throws Exception {
        if (line.startsWith("~ ")) {
            AtomicReference<String> last = new AtomicReference<>("");
            Polling.await(
                    line,
                    () -> {
                        last.set("< " + cache.request(toString(), line.substring(2)));
                        return last.get().equals(next);
                    },
                    last::get);
            return next + "\n";
        }
        if (line.startsWith("$ ")) {
            return "< " + cache.command(line.substring(2)).substring(0, 3) + "\n";
        }
        return line.startsWith("> ")
                ? "< " + cache.request(toString(), line.substring(2)) + "\n"
                : "";
    }

    @Override
    public String toString() {
        return file.getFileName().toString().replace(".txt", "");
    }
}
