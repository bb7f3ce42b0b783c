package io.aplomb.cluster.pcs;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.model.Element;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file of command lines and the results that pcs 0.11.5 gives for them.
 *
 * <pre>
 * # a comment
 * &#64; NAME           starts a section with the CIB cib/NAME.xml
 * $ resource ...     same result as pcs -f FILE resource ...
 * $~ resource ...    deliberately different from pcs, which is not run
 * $! resource ...    as on a live cluster; pcs is not run
 * = 1                the exit code, if it is not 0
 * ? Request ...      the request to the cluster
 * &gt; text             standard output
 * ! text             standard error
 * - line, + line     changes to the configuration, with sorted attributes
 * </pre>
 *
 * @param sections each starts with its {@code @} line
 */
record Transcript(Path file, List<Section> sections) {

    /** A sequence of commands on one CIB. */
    record Section(List<String> heading, String base, List<Step> steps) {}

    /**
     * One command.
     *
     * @param comments the lines before it
     * @param block the lines after it
     */
    record Step(List<String> comments, String mark, String line, List<String> block) {

        /** Returns whether pcs must give the same result. */
        boolean isCompared() {
            return mark.equals("$");
        }

        boolean isLive() {
            return mark.equals("$!");
        }

        /** Splits the line into arguments, handling quotes as a shell does. */
        List<String> args() {
            List<String> args = new ArrayList<>();
            StringBuilder arg = null;
            char quote = 0;
            for (char c : line.toCharArray()) {
                if (quote != 0 && c == quote) {
                    quote = 0;
                } else if (quote == 0 && (c == '\'' || c == '"')) {
                    quote = c;
                    arg = arg == null ? new StringBuilder() : arg;
                } else if (quote == 0 && c == ' ') {
                    if (arg != null) {
                        args.add(arg.toString());
                    }
                    arg = null;
                } else {
                    arg = arg == null ? new StringBuilder() : arg;
                    arg.append(c);
                }
            }
            if (arg != null) {
                args.add(arg.toString());
            }
            return args;
        }
    }

    private static Path directory() {
        return Path.of("src/test/resources/io/aplomb/cluster/pcs");
    }

    /** Returns all transcripts, sorted by name. */
    static List<Transcript> all() {
        try (Stream<Path> files = Files.list(directory().resolve("transcripts"))) {
            return files.sorted().map(Transcript::read).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Loads the CIB with the given name. */
    static Element base(String name) {
        Path file = directory().resolve("cib").resolve(name + ".xml");
        try {
            return CibReader.readAsWritten(Files.readString(file), name, new Diagnostics())
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Transcript read(Path file) {
        List<Section> sections = new ArrayList<>();
        List<String> comments = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(file)) {
                if (line.isEmpty() || line.startsWith("#")) {
                    comments.add(line);
                } else if (line.startsWith("@ ")) {
                    sections.add(
                            new Section(
                                    List.copyOf(comments), line.substring(2), new ArrayList<>()));
                    comments.clear();
                } else if (line.startsWith("$")) {
                    String mark = line.substring(0, line.indexOf(' '));
                    String args = line.substring(mark.length() + 1);
                    sections.getLast()
                            .steps()
                            .add(new Step(List.copyOf(comments), mark, args, new ArrayList<>()));
                    comments.clear();
                } else {
                    sections.getLast().steps().getLast().block().add(line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Transcript(file, sections);
    }

    /** Returns the text of the file. */
    String text() {
        StringBuilder text = new StringBuilder();
        for (Section section : sections) {
            section.heading().forEach(line -> text.append(line).append('\n'));
            text.append("@ ").append(section.base()).append('\n');
            for (Step step : section.steps()) {
                step.comments().forEach(line -> text.append(line).append('\n'));
                text.append(step.mark()).append(' ').append(step.line()).append('\n');
                step.block().forEach(line -> text.append(line).append('\n'));
            }
        }
        return text.toString();
    }

    @Override
    public String toString() {
        return String.valueOf(file.getFileName());
    }
}
