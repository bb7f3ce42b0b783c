package io.aplomb.system.cluster.lab;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reader of the log that {@code ocf:aplomb:Marker} resources append to, which shows whether a
 * resource was ever active twice. Two activations overlapped if one wrote both before and after a
 * line of the other. Each query reads only the lines added since the previous one. Thread-safe.
 */
public final class MarkerLog {
    /**
     * The fields of a line are the time in seconds since the host booted, the machine, the
     * resource, the event and, for the event {@code active}, the activation id.
     */
    private static final int ACTIVE_FIELDS = 5;

    /** The numbers and times of the first and last lines of an activation. */
    private record Span(Activation activation, int first, int last, double firstS, double lastS) {}

    private final Path file;

    /** By resource, in the order of their first lines. */
    private final Map<String, Map<Activation, Span>> spans = new HashMap<>();

    private long readBytes;
    private int lines;

    /** Opens the log that all machines write to. */
    public MarkerLog(Path file) {
        this.file = file;
    }

    /** Returns the agent parameter that selects this log. */
    public String parameter() {
        return "log=" + file;
    }

    private void readNewLines() throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(readBytes);
            String text = new String(in.readAllBytes(), US_ASCII);
            String complete = text.substring(0, text.lastIndexOf('\n') + 1);
            readBytes += complete.length();
            complete.lines().forEach(line -> add(line.split(" ", -1)));
        }
    }

    private void add(String[] fields) {
        lines++;
        if (fields.length == ACTIVE_FIELDS && fields[3].equals("active")) {
            double timeS = Double.parseDouble(fields[0]);
            Activation activation = new Activation(fields[1], fields[4]);
            spans.computeIfAbsent(fields[2], _ -> new LinkedHashMap<>())
                    .merge(
                            activation,
                            new Span(activation, lines, lines, timeS, timeS),
                            (old, _) ->
                                    new Span(activation, old.first(), lines, old.firstS(), timeS));
        }
    }

    private synchronized List<Span> spans(String resource) throws IOException {
        readNewLines();
        return List.copyOf(spans.getOrDefault(resource, Map.of()).values());
    }

    /** Returns the overlapping activations of a resource; empty if it was never active twice. */
    public List<String> violations(String resource) throws IOException {
        List<String> found = new ArrayList<>();
        List<Span> all = spans(resource);
        for (int i = 0; i < all.size(); i++) {
            for (int k = i + 1; k < all.size(); k++) {
                if (all.get(k).first() < all.get(i).last()) {
                    found.add("%s: %s and %s".formatted(resource, all.get(i), all.get(k)));
                }
            }
        }
        return found;
    }

    /** Returns the number of activations of a resource that began since a log position. */
    public long startsSince(int position, String resource) throws IOException {
        return spans(resource).stream().filter(span -> span.first() > position).count();
    }

    /** Forgets the activations that have written nothing since a log position. */
    synchronized void forgetBefore(int position) throws IOException {
        readNewLines();
        spans.values().forEach(each -> each.values().removeIf(span -> span.last() <= position));
    }

    /** Returns the longest time between two activations of a resource, in seconds. */
    public double longestGapS(String resource) throws IOException {
        List<Span> all = spans(resource);
        double longest = 0;
        for (int i = 1; i < all.size(); i++) {
            longest = Math.max(longest, all.get(i).firstS() - all.get(i - 1).lastS());
        }
        return longest;
    }

    /** Returns the number of lines, which serves as a position in the log. */
    public synchronized int length() throws IOException {
        readNewLines();
        return lines;
    }

    /** Returns the machine that last reported the resource active since a log position, if any. */
    public Optional<String> activeSince(int position, String resource) throws IOException {
        return activationSince(position, resource).map(Activation::machine);
    }

    /** Returns the activation of the resource that wrote last since a log position, if any. */
    Optional<Activation> activationSince(int position, String resource) throws IOException {
        return spans(resource).stream()
                .filter(span -> span.last() > position)
                .max(Comparator.comparingInt(Span::last))
                .map(Span::activation);
    }

    /**
     * Returns a marker's process ID on its machine, which is the last part of its activation id.
     */
    static String pid(Activation marker) {
        return marker.id().substring(marker.id().lastIndexOf('/') + 1);
    }
}
