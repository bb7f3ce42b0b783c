package io.aplomb.storage.mirror;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of the two directories of a mirror. Immutable.
 *
 * @param number 1 or 2, which stays the same when the direction changes
 * @param nodes the nodes that see the directory; several if it is on a shared volume
 * @param directory an absolute path
 */
public record End(int number, List<String> nodes, String directory) {

    /** The path is written into rsyncd.conf, where '%' and outer spaces have a meaning. */
    private static final Pattern SYNTAX =
            Pattern.compile(
                    "([^:/,]+(?:,[^:/,]+)*):((?:/(?!\\.{1,2}(?:/|$))[^/%\\\\\\p{Cntrl}]+)+?)(?<! )/?");

    /** Copies the list. */
    public End {
        nodes = List.copyOf(nodes);
    }

    /** Parses {@code NODE[,NODE...]:DIRECTORY}, or returns empty if the text has another form. */
    public static Optional<End> parse(int number, String text) {
        Matcher parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<String> nodes = Arrays.stream(parts.group(1).split(",")).distinct().toList();
        return Optional.of(new End(number, nodes, parts.group(2)));
    }

    /** Returns the form that {@link #parse} reads. */
    public String label() {
        return nodes.isEmpty() ? "the other site" : String.join(",", nodes) + ":" + directory;
    }
}
