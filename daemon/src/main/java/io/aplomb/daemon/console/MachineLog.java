package io.aplomb.daemon.console;

import io.aplomb.host.control.Desks;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.host.control.ProcessPart;
import io.aplomb.host.logging.Journal;
import io.aplomb.host.logging.LogLine;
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

/** Collects the recent log lines of a machine's processes. Running processes return their own, whatever their log destination; those of exited processes come from the systemd journal, if there is one. */
final class MachineLog {

    /** The service name. */
    static final String NAME = "log";

    /** More than an operator would read. */
    static final int MAX_LINES = 10_000;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.logs");

    private MachineLog() {}

    /** Handles the request on the target machine. @param words the number of lines */
    static String answer(Map<String, String> environment, List<String> words) throws IOException {
        int most = Math.clamp(Integer.parseInt(words.getFirst()), 0, MAX_LINES);
        Desks desks = new Desks(environment);
        List<List<LogLine>> all = new ArrayList<>();
        Set<Long> running = new HashSet<>();
        for (ProcessPart process : desks.parts()) {
            String who = "%s[%d] ".formatted(process.component(), process.processId());
            try {
                all.add(
                        desks.log(process.processId()).stream()
                                .map(line -> new LogLine(line.atMs(), who + line.text()))
                                .toList());
                running.add(process.processId());
            } catch (IOException ended) {
                LOG.debug("{}has exited in the meantime: {}", who, ended.getMessage());
            }
        }
        all.add(Journal.lines(most, running));
        return PlatformJson.write(LogLine.merged(all, most).toArray(LogLine[]::new));
    }

    /** Formats a response for display, in this machine's time zone. */
    static List<String> lines(String answer) throws IOException {
        return Arrays.stream(PlatformJson.read(answer, LogLine[].class))
                .map(line -> TIME.format(Instant.ofEpochMilli(line.atMs())) + " " + line.text())
                .toList();
    }
}
