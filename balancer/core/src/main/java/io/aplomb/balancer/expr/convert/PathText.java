package io.aplomb.balancer.expr.convert;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Normalization and encoding of request paths, so that a rule for {@code /admin} also matches
 * {@code //x/..%2f%61dmin}.
 */
public final class PathText {

    private static final String ENCODED = " #%?\"<>\\^`{|}";

    private PathText() {}

    /**
     * Decodes the path, then merges repeated slashes and removes dot segments (RFC 3986 section
     * 5.2.4). Returns null if the path is badly encoded, does not start at the root, or escapes the
     * root.
     */
    public static @Nullable String clean(String path) {
        String decoded = decode(path);
        if (decoded == null || !decoded.startsWith("/")) {
            return null;
        }
        Deque<String> segments = new ArrayDeque<>();
        String[] all = decoded.split("/", -1);
        for (String segment : all) {
            if (segment.equals("..")) {
                if (segments.pollLast() == null) {
                    return null;
                }
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.addLast(segment);
            }
        }
        String last = all[all.length - 1];
        boolean directory = last.isEmpty() || last.equals(".") || last.equals("..");
        String joined = "/" + String.join("/", segments);
        return directory && !segments.isEmpty() ? joined + "/" : joined;
    }

    /** Percent-encodes the characters that are not allowed in a request target. */
    public static String encode(String path) {
        StringBuilder out = new StringBuilder(path.length());
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (c <= ' ' || c >= 0x7F || ENCODED.indexOf(c) >= 0) {
                out.append("%%%02X".formatted(c & 0xFF));
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    /** Decodes a path. Returns null if it is badly encoded or has a NUL. */
    public static @Nullable String decode(String path) {
        String decoded = UrlConverters.decode(path.replace("+", "%2B"), false);
        return decoded == null || decoded.indexOf(0) >= 0 ? null : decoded;
    }
}
