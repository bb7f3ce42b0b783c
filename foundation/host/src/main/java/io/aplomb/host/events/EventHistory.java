package io.aplomb.host.events;

import io.aplomb.api.event.Event;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads recorded events. */
public final class EventHistory {

    /** A compromised data plane can make its files any size, since it has them open. */
    private static final int MAX_JOURNAL_BYTES = 16 << 20;

    private EventHistory() {}

    /**
     * Returns all events in the given files and directories, unordered. Skips invalid lines, such
     * as the last line of a killed process or those of newer versions.
     *
     * @throws IOException if a file cannot be read
     */
    public static List<Event> read(List<Path> paths) throws IOException {
        List<Event> events = new ArrayList<>();
        for (Path path : paths) {
            if (Files.isDirectory(path)) {
                try (DirectoryStream<Path> files =
                        Files.newDirectoryStream(path, "*" + EventFile.SUFFIX)) {
                    for (Path file : files) {
                        read(file, MAX_JOURNAL_BYTES, events);
                    }
                }
            } else {
                read(path, Integer.MAX_VALUE, events);
            }
        }
        return events;
    }

    private static void read(Path file, int maxBytes, List<Event> events) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            // Decode leniently: a line may be truncated within a character.
            events.addAll(parse(new String(in.readNBytes(maxBytes), StandardCharsets.UTF_8)));
        }
    }

    /** Parses events, one per line. */
    public static List<Event> parse(String text) {
        return text.lines().flatMap(line -> EventLines.read(line).stream()).toList();
    }

    /**
     * Returns the events recorded for an environment as JSON lines; empty if there are none.
     *
     * @throws IOException if a file cannot be read
     */
    public static String lines(Map<String, String> environment) throws IOException {
        Optional<Path> directory = EventDirectory.of(environment).filter(Files::isDirectory);
        return lines(directory.stream().toList());
    }

    /**
     * Returns the events in the given files and directories as JSON lines.
     *
     * @throws IOException if a file cannot be read
     */
    public static String lines(List<Path> paths) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Event event : read(paths)) {
            lines.append(EventLines.line(event));
        }
        return lines.toString();
    }
}
