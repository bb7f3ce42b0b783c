package io.aplomb.host.events;

import io.aplomb.api.event.Event;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What processes wrote down. */
public final class EventHistory {

    private EventHistory() {}

    /**
     * All events in files and folders, in no order. Lines that are no events are left out: the last
     * one of a process that was killed, those of newer versions.
     *
     * @throws IOException where one cannot be read
     */
    public static List<Event> read(List<Path> places) throws IOException {
        List<Event> events = new ArrayList<>();
        for (Path place : places) {
            if (Files.isDirectory(place)) {
                try (DirectoryStream<Path> files =
                        Files.newDirectoryStream(place, "*" + EventFile.ENDING)) {
                    for (Path file : files) {
                        read(file, events);
                    }
                }
            } else {
                read(place, events);
            }
        }
        return events;
    }

    private static void read(Path file, List<Event> events) throws IOException {
        // a line that was cut inside a letter is no reason to fail
        events.addAll(parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
    }

    /** The events in a text of lines. */
    public static List<Event> parse(String text) {
        return text.lines().flatMap(line -> EventLines.read(line).stream()).toList();
    }

    /**
     * What the processes of an environment have written, as lines to hand on; empty where nothing
     * is.
     *
     * @throws IOException where a file cannot be read
     */
    public static String lines(Map<String, String> environment) throws IOException {
        Optional<Path> folder = EventFolder.of(environment).filter(Files::isDirectory);
        return lines(folder.stream().toList());
    }

    /**
     * What is written in files and folders, as lines to hand on.
     *
     * @throws IOException where one cannot be read
     */
    public static String lines(List<Path> places) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Event event : read(places)) {
            lines.append(EventLines.line(event));
        }
        return lines.toString();
    }
}
