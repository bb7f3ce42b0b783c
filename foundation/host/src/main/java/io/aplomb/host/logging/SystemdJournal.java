package io.aplomb.host.logging;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads Aplomb's log lines from the systemd journal, which retains those of exited processes.
 * Returns nothing on machines without journald.
 */
public final class SystemdJournal {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.logs");

    /** Matches the process names under which the launcher starts daemons. */
    private static final List<String> COMMAND =
            List.of(
                    "journalctl",
                    "--quiet",
                    "--no-pager",
                    "--output=json",
                    "_COMM=aplomb",
                    "_COMM=haproxy",
                    "_COMM=keepalived");

    private static final long TIMEOUT_S = 5;

    /** Lines on standard error start with a timestamp, which duplicates the journal's. */
    private static final Pattern OWN_TIME =
            Pattern.compile("^\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3} ");

    private SystemdJournal() {}

    /**
     * Returns the latest lines, oldest first.
     *
     * @param excludedPids the PIDs to exclude, of processes that return their own log lines
     */
    public static List<LogLine> lines(int maxLines, Set<Long> excludedPids) {
        List<LogLine> lines = new ArrayList<>();
        List<String> command = new ArrayList<>(COMMAND);
        command.add("--lines=" + maxLines);
        try {
            Process journal =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            Thread watch = Thread.ofVirtual().start(() -> killAfterTimeout(journal));
            try (BufferedReader output = journal.inputReader(StandardCharsets.UTF_8)) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    line(line, excludedPids).ifPresent(lines::add);
                }
            }
            watch.interrupt();
        } catch (IOException none) {
            LOG.debug("no journal: {}", none.getMessage());
        }
        return lines;
    }

    private static void killAfterTimeout(Process journal) {
        try {
            if (!journal.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                journal.destroyForcibly();
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Parses one entry of {@code journalctl --output=json}; empty if it is excluded or malformed.
     */
    static Optional<LogLine> line(String json, Set<Long> excludedPids) {
        try {
            JsonObject entry = JsonParser.parseString(json).getAsJsonObject();
            String process = text(entry.get("_PID"));
            if (process.isEmpty() || excludedPids.contains(Long.valueOf(process))) {
                return Optional.empty();
            }
            String message =
                    OWN_TIME.matcher(text(entry.get("MESSAGE"))).replaceFirst("").stripTrailing();
            return Optional.of(
                    new LogLine(
                            TimeUnit.MICROSECONDS.toMillis(
                                    Long.parseLong(text(entry.get("__REALTIME_TIMESTAMP")))),
                            "%s[%s] %s".formatted(text(entry.get("_COMM")), process, message)));
        } catch (JsonParseException | IllegalStateException | NumberFormatException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Decodes a field. Values that are not valid UTF-8 arrive as an array of bytes (journalctl(1)).
     */
    private static String text(@Nullable JsonElement value) {
        if (value instanceof JsonArray numbers) {
            byte[] bytes = new byte[numbers.size()];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = numbers.get(i).getAsByte();
            }
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
        return value == null || value.isJsonNull() ? "" : value.getAsString();
    }
}
