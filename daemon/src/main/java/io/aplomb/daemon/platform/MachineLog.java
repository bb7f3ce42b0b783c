package io.aplomb.daemon.platform;

import io.aplomb.host.control.ControlSocketDirectory;
import io.aplomb.host.control.ProcessStatusReport;
import io.aplomb.host.logging.LogLine;
import io.aplomb.host.logging.SystemdJournal;
import io.aplomb.host.rpc.Operation;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the recent log lines of a machine's processes. Running processes return their own,
 * whatever their log destination; those of exited processes come from the systemd journal, if there
 * is one.
 */
final class MachineLog {

    /** The request for a number of lines. */
    static final Operation<Integer, LogLine[]> READ =
            new Operation<>("machine.log", Integer.class, LogLine[].class);

    /** More than an operator would read. */
    static final int MAX_LINES = 10_000;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.logs");

    private MachineLog() {}

    /** Returns this machine's last lines. */
    static LogLine[] read(Map<String, String> environment, int lines) throws IOException {
        int maxLines = Math.clamp(lines, 0, MAX_LINES);
        ControlSocketDirectory sockets = new ControlSocketDirectory(environment);
        List<List<LogLine>> all = new ArrayList<>();
        Set<Long> running = new HashSet<>();
        for (ControlSocketDirectory.Running each : sockets.running()) {
            ProcessStatusReport process = each.status();
            if (process.component().equals("mon") && running.contains(process.processId())) {
                continue; // Its lines are among those of the daemon that it runs in.
            }
            String prefix = "%s[%d] ".formatted(process.component(), process.processId());
            try {
                all.add(
                        each.service().log().stream()
                                .map(line -> new LogLine(line.atMs(), prefix + line.text()))
                                .toList());
                running.add(process.processId());
            } catch (IOException ended) {
                LOG.debug("{}has exited in the meantime: {}", prefix, ended.getMessage());
            }
        }
        all.add(SystemdJournal.lines(maxLines, running));
        return LogLine.merged(all, maxLines).toArray(LogLine[]::new);
    }

    /** Formats a response for display, in this machine's time zone. */
    static List<String> lines(LogLine[] response) {
        return Arrays.stream(response)
                .map(line -> TIME.format(Instant.ofEpochMilli(line.atMs())) + " " + line.text())
                .toList();
    }
}
