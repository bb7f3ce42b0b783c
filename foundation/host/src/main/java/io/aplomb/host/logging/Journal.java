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
 * What journald keeps of this program's processes: it still knows those that have ended, and why
 * they did. Empty on machines without one.
 */
public final class Journal {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.logs");

    /** The names under which the launcher starts processes that stay. */
    private static final List<String> COMMAND =
            List.of(
                    "journalctl",
                    "--quiet",
                    "--no-pager",
                    "--output=json",
                    "_COMM=aplomb",
                    "_COMM=haproxy",
                    "_COMM=keepalived");

    private static final long PATIENCE_S = 5;

    /** Lines on standard error begin with their time; the journal has its own. */
    private static final Pattern OWN_TIME =
            Pattern.compile("^\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3} ");

    private Journal() {}

    /**
     * The newest lines, oldest first.
     *
     * @param without processes that tell themselves what they log
     */
    public static List<LogLine> lines(int most, Set<Long> without) {
        List<LogLine> lines = new ArrayList<>();
        List<String> command = new ArrayList<>(COMMAND);
        command.add("--lines=" + most);
        try {
            Process journal =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            Thread watch = Thread.ofVirtual().start(() -> endInTime(journal));
            try (BufferedReader output = journal.inputReader(StandardCharsets.UTF_8)) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    line(line, without).ifPresent(lines::add);
                }
            }
            watch.interrupt();
        } catch (IOException none) {
            LOG.debug("no journal: {}", none.getMessage());
        }
        return lines;
    }

    private static void endInTime(Process journal) {
        try {
            if (!journal.waitFor(PATIENCE_S, TimeUnit.SECONDS)) {
                Process _ = journal.destroyForcibly();
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** One entry in the form of {@code journalctl --output=json}; empty for what is left out. */
    static Optional<LogLine> line(String json, Set<Long> without) {
        try {
            JsonObject entry = JsonParser.parseString(json).getAsJsonObject();
            String process = text(entry.get("_PID"));
            if (process.isEmpty() || without.contains(Long.valueOf(process))) {
                return Optional.empty();
            }
            String message =
                    OWN_TIME.matcher(text(entry.get("MESSAGE"))).replaceFirst("").stripTrailing();
            return Optional.of(
                    new LogLine(
                            TimeUnit.MICROSECONDS.toMillis(
                                    Long.parseLong(text(entry.get("__REALTIME_TIMESTAMP")))),
                            "%s[%s] %s".formatted(text(entry.get("_COMM")), process, message)));
        } catch (JsonParseException | IllegalStateException | NumberFormatException foreign) {
            return Optional.empty();
        }
    }

    /** Octets that are no UTF-8 come as an array of numbers (journalctl(1)). */
    private static String text(@Nullable JsonElement value) {
        if (value instanceof JsonArray numbers) {
            byte[] octets = new byte[numbers.size()];
            for (int i = 0; i < octets.length; i++) {
                octets[i] = numbers.get(i).getAsByte();
            }
            return new String(octets, StandardCharsets.ISO_8859_1);
        }
        return value == null || value.isJsonNull() ? "" : value.getAsString();
    }
}
