package io.aplomb.cluster.watchdog;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Splits the data read from a pipe into lines. */
final class LineBuffer {

    /** Maximum line length. A resource with an agent's environment takes a few thousand bytes. */
    private static final int LIMIT = 1 << 20;

    private final StringBuilder rest = new StringBuilder();

    /**
     * Appends data and returns the lines that it completes, without terminators.
     *
     * @throws IllegalStateException if a line exceeds the limit, which means that the sender is not
     *     this program
     */
    List<String> add(byte[] bytes) {
        rest.append(new String(bytes, StandardCharsets.ISO_8859_1));
        List<String> lines = new ArrayList<>();
        int start = 0;
        for (int end = rest.indexOf("\n"); end >= 0; end = rest.indexOf("\n", start)) {
            lines.add(rest.substring(start, end));
            start = end + 1;
        }
        rest.delete(0, start);
        if (rest.length() > LIMIT) {
            throw new IllegalStateException("a line of more than " + LIMIT + " bytes");
        }
        return lines;
    }
}
