package io.aplomb.platform.apply;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.LogFiles;
import io.aplomb.platform.node.LogLine;
import io.aplomb.platform.node.LogQuery;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The end of the output of an instance or a worker that has failed, for an error message. */
record LastOutput(Cluster cluster, String application, Definition definition) {
    private static final Logger LOG = LoggerFactory.getLogger(LastOutput.class);

    /** Enough for the end of a stack trace. */
    private static final int LINES = 10;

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
                List<String> lines = read(each.name(), source.get());
                if (!lines.isEmpty()) {
                    text.append("\nthe end of its log on %s:".formatted(each.name()));
                    lines.forEach(line -> text.append("\n  ").append(line));
                }
            }
        }
        return text.toString();
    }

    private List<String> read(String machine, String source) {
        try {
            return cluster
                    .machine(machine)
                    .applications()
                    .logs(new LogQuery(application, source, 0, LINES))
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
