package io.aplomb.platform.apply;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.doctor.check.RefusedWrites;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.LogFiles;
import io.aplomb.platform.node.LogLine;
import io.aplomb.platform.node.LogQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The end of the output of an instance or a worker that has failed, for an error message. */
record LastOutput(Cluster cluster, String application, Definition definition) {
    private static final Logger LOG = LoggerFactory.getLogger(LastOutput.class);

    /** Enough for a Java exception with several causes, each of which has its own stack. */
    private static final int LINES_READ = 500;

    /** Enough for an error, and for what the program has printed since it was started again. */
    private static final int LINES_SHOWN = 40;

    private static final int FRAMES_SHOWN = 3;

    /** A frame as Java, Node.js, .NET, Ruby and PHP print it, after the message of the error. */
    private static final Pattern FRAME =
            Pattern.compile("\\s+(at |from \\S+:\\d|\\.\\.\\. \\d+ )|#\\d+ ");

    /**
     * Returns lines that each begin with a newline, or an empty text if there is no output.
     *
     * @param machine empty for every machine that answers
     */
    String on(String machine) throws IOException {
        Optional<String> source =
                LogFiles.source(application, definition.parameters().getOrDefault("log", ""));
        StringBuilder text = new StringBuilder();
        for (MachineStatus each : cluster.snapshot().machines()) {
            if (source.isPresent()
                    && each.reachable()
                    && (machine.isEmpty() || machine.equals(each.name()))) {
                List<String> lines = excerpt(read(each.name(), source.get()));
                if (!lines.isEmpty()) {
                    text.append("\nthe end of its log on %s:".formatted(each.name()));
                    lines.forEach(line -> text.append("\n  ").append(line));
                    text.append(
                            new RefusedWrites(definition.parameters()).advice(application, lines));
                }
            }
        }
        return text.toString();
    }

    /**
     * Returns the last lines, without empty ones, with only the first frames of each stack, and
     * with one copy of an error that each check or restart has repeated.
     */
    static List<String> excerpt(List<String> lines) {
        List<String> kept = new ArrayList<>();
        int frames = 0;
        for (String line : lines) {
            frames = FRAME.matcher(line).lookingAt() ? frames + 1 : 0;
            if (frames == FRAMES_SHOWN + 1) {
                kept.add("    ...");
            } else if (frames <= FRAMES_SHOWN && !line.isBlank()) {
                kept.add(line);
            }
        }
        for (int size = 1; size <= LINES_SHOWN; size++) {
            while (endsTwice(kept, size)) {
                kept.subList(kept.size() - size, kept.size()).clear();
            }
        }
        return kept.subList(Math.max(0, kept.size() - LINES_SHOWN), kept.size());
    }

    private static boolean endsTwice(List<String> lines, int size) {
        int last = lines.size() - size;
        return last >= size
                && lines.subList(last - size, last).equals(lines.subList(last, lines.size()));
    }

    private List<String> read(String machine, String source) {
        String checkPath = LogQuery.Filter.checkPath(List.of(Instance.of(definition)));
        LogQuery.Filter withoutChecks = new LogQuery.Filter(Long.MAX_VALUE, "", "", 0, checkPath);
        try {
            return cluster
                    .machine(machine)
                    .applications()
                    .logs(new LogQuery(application, source, 0, LINES_READ, withoutChecks))
                    .stream()
                    .filter(line -> line.source().equals(source))
                    .map(LogLine::printable)
                    .toList();
        } catch (IOException unread) {
            // The failure of the program is the one to report.
            LOG.debug("cannot read the log on {}: {}", machine, unread.getMessage());
            return List.of();
        }
    }
}
