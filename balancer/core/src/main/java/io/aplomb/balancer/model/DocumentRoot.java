package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import java.util.stream.Stream;

/**
 * The {@code root} or {@code alias} of a location.
 *
 * @param directory the value of {@code $document_root}
 * @param fileName the value of {@code $request_filename}
 * @param aliasLength the length of the prefix that an alias replaces in the path, 0 for a root, or
 *     {@link #WHOLE_PATH}
 * @param literalLength the number of leading characters that do not depend on variables
 */
public record DocumentRoot(
        LogFormat directory, LogFormat fileName, int aliasLength, int literalLength) {
    /** The alias of a location with a regular expression, which replaces the whole path. */
    public static final int WHOLE_PATH = -1;

    /**
     * Returns whether a file name has no {@code ..} segment other than those that are written in
     * the configuration. The client's path is normalized, but an alias, a capture or a variable can
     * still produce such a segment.
     */
    public boolean contains(String file) {
        int from = Math.max(0, literalLength - 1);
        for (int at = file.indexOf("..", from); at >= 0; at = file.indexOf("..", at + 1)) {
            boolean starts = at == 0 || file.charAt(at - 1) == '/';
            if (starts && (at + 2 == file.length() || file.charAt(at + 2) == '/')) {
                return false;
            }
        }
        return true;
    }

    /** Returns the number of {@code ..} segments in a file name. */
    public static int parentSegments(String file) {
        return file.contains("..")
                ? (int) Stream.of(file.split("/")).filter(".."::equals).count()
                : 0;
    }
}
