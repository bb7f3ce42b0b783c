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

/**
 * What the processes of a machine have logged last: those that run tell it themselves, wherever it
 * goes otherwise; those that have ended are in the journal, where there is one.
 */
final class MachineLog {

    /** Of the service. */
    static final String NAME = "log";

    /** A person reads no more. */
    static final int MAX_LINES = 10_000;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.logs");

    private MachineLog() {}

    /**
     * Answers on the machine.
     *
     * @param words how many lines
     */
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
                LOG.debug("{}has ended meanwhile: {}", who, ended.getMessage());
            }
        }
        all.add(Journal.lines(most, running));
        return PlatformJson.write(LogLine.merged(all, most).toArray(LogLine[]::new));
    }

    /** That answer for people, with times of this machine's zone. */
    static List<String> lines(String answer) throws IOException {
        return Arrays.stream(PlatformJson.read(answer, LogLine[].class))
                .map(line -> TIME.format(Instant.ofEpochMilli(line.atMs())) + " " + line.text())
                .toList();
    }
}
