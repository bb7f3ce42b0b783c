package io.aplomb.system.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reader of the log that {@code ocf:aplomb:Marker} resources append to, which shows whether a
 * resource was ever active twice. Two activations overlapped if one wrote both before and after a
 * line of the other.
 */
public final class MarkerLog {
    private final Path file;

    /** Opens the log that all machines write to. */
    public MarkerLog(Path file) {
        this.file = file;
    }

    /** Returns the agent parameter that selects this log. */
    public String parameter() {
        return "log=" + file;
    }

    /**
     * One line: the time in seconds since the host booted, the machine, the resource, the event and
     * the activation id.
     */
    private record Line(
            double secondsS, String machine, String resource, String event, String activation) {
        static Optional<Line> of(String text) {
            String[] parts = text.split(" ");
            // A machine may lose power in the middle of a line.
            if (parts.length < 4) {
                return Optional.empty();
            }
            String activation = parts.length > 4 ? parts[4] : "";
            return Optional.of(
                    new Line(
                            Double.parseDouble(parts[0]),
                            parts[1],
                            parts[2],
                            parts[3],
                            activation));
        }
    }

    /** One activation of a resource, with the numbers of its first and last lines. */
    private record Activation(String name, int first, int last, double firstS, double lastS) {}

    private List<Line> lines() throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        return Files.readAllLines(file).stream().map(Line::of).flatMap(Optional::stream).toList();
    }

    private List<Activation> activations(String resource) throws IOException {
        Map<String, Activation> activations = new LinkedHashMap<>();
        int number = 0;
        for (Line line : lines()) {
            number++;
            if (line.resource().equals(resource) && line.event().equals("active")) {
                Activation before = activations.get(line.activation());
                int first = before == null ? number : before.first();
                double firstS = before == null ? line.secondsS() : before.firstS();
                activations.put(
                        line.activation(),
                        new Activation(line.activation(), first, number, firstS, line.secondsS()));
            }
        }
        return List.copyOf(activations.values());
    }

    /** Returns the overlapping activations of a resource; empty if it was never active twice. */
    public List<String> violations(String resource) throws IOException {
        List<String> found = new ArrayList<>();
        List<Activation> activations = activations(resource);
        for (int i = 0; i < activations.size(); i++) {
            for (int k = i + 1; k < activations.size(); k++) {
                if (activations.get(k).first() < activations.get(i).last()) {
                    found.add(
                            "%s: %s and %s"
                                    .formatted(resource, activations.get(i), activations.get(k)));
                }
            }
        }
        return found;
    }

    /** Returns the longest time between two activations of a resource, in seconds. */
    public double longestGapS(String resource) throws IOException {
        List<Activation> activations = activations(resource);
        double longest = 0;
        for (int i = 1; i < activations.size(); i++) {
            longest =
                    Math.max(longest, activations.get(i).firstS() - activations.get(i - 1).lastS());
        }
        return longest;
    }

    /** Returns the number of lines, which serves as a position in the log. */
    public int length() throws IOException {
        return lines().size();
    }

    /** Returns the machine that last reported the resource active since a log position, if any. */
    public Optional<String> activeSince(int position, String resource) throws IOException {
        List<Line> all = lines();
        for (Line line : all.subList(Math.min(position, all.size()), all.size()).reversed()) {
            if (line.resource().equals(resource) && line.event().equals("active")) {
                return Optional.of(line.machine());
            }
        }
        return Optional.empty();
    }
}
