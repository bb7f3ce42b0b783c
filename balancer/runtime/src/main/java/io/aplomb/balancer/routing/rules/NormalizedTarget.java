package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.HttpAction.TargetPart;
import io.aplomb.http.HttpHead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Implementation of {@code http-request normalize-uri} (manual 4.2, RFC 3986 section 6.2.2). */
final class NormalizedTarget {

    private NormalizedTarget() {}

    /**
     * Normalizes the target. Returns whether the rewrite succeeded, or null if the target is
     * malformed and the rule is strict.
     */
    static @Nullable Boolean set(HttpHead head, HttpAction.NormalizeUri action) {
        String path = head.path();
        if (!path.startsWith("/")) {
            return true; // OPTIONS * and CONNECT have no path
        }
        String all = head.pathAndQuery();
        return switch (action.normalizer()) {
            case PATH_MERGE_SLASHES -> path(head, path.replaceAll("/{2,}", "/"));
            case PATH_STRIP_DOT -> path(head, withoutDots(path));
            case PATH_STRIP_DOTDOT -> path(head, withoutParents(path, action.option()));
            case QUERY_SORT_BY_NAME ->
                    !head.hasQuery()
                            || TargetEdits.set(head, TargetPart.QUERY, sorted(head.query()));
            case FRAGMENT_STRIP -> all(head, all.replaceFirst("#.*", ""));
            case FRAGMENT_ENCODE -> all(head, all.replace("#", "%23"));
            case PERCENT_TO_UPPERCASE -> all(head, escapes(all, action.option(), false));
            case PERCENT_DECODE_UNRESERVED -> all(head, escapes(all, action.option(), true));
        };
    }

    private static boolean path(HttpHead head, String path) {
        return path.equals(head.path()) || TargetEdits.set(head, TargetPart.PATH, path);
    }

    private static @Nullable Boolean all(HttpHead head, @Nullable String text) {
        if (text == null) {
            return null;
        }
        return text.equals(head.pathAndQuery())
                || TargetEdits.set(head, TargetPart.PATH_AND_QUERY, text);
    }

    static String withoutDots(String path) {
        List<String> kept = new ArrayList<>();
        String[] segments = path.substring(1).split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            if (!segments[i].equals(".")) {
                kept.add(segments[i]);
            } else if (i == segments.length - 1) {
                kept.add("");
            }
        }
        return "/" + String.join("/", kept);
    }

    /**
     * Resolves ".." segments.
     *
     * @param full whether to drop segments that go above the root; otherwise they stay at the front
     */
    static String withoutParents(String path, boolean full) {
        List<String> kept = new ArrayList<>();
        int above = 0;
        String[] segments = path.substring(1).split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            if (!segments[i].equals("..")) {
                kept.add(segments[i]);
                continue;
            }
            if (kept.isEmpty()) {
                above++;
            } else {
                kept.removeLast();
            }
            if (i == segments.length - 1) {
                kept.add("");
            }
        }
        return (full ? "" : "/..".repeat(above)) + "/" + String.join("/", kept);
    }

    static String sorted(String query) {
        List<String> parameters = new ArrayList<>(Arrays.asList(query.split("&", -1)));
        if (parameters.getLast().isEmpty()) {
            parameters.removeLast();
        }
        parameters.sort(Comparator.comparing(parameter -> parameter.split("=", 2)[0]));
        return String.join("&", parameters);
    }

    /**
     * Converts escapes to upper case, or decodes those of unreserved characters.
     *
     * @return null if an escape is malformed in strict mode
     */
    static @Nullable String escapes(String text, boolean strict, boolean decode) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean escape =
                    c == '%'
                            && i + 2 < text.length()
                            && HexFormat.isHexDigit(text.charAt(i + 1))
                            && HexFormat.isHexDigit(text.charAt(i + 2));
            if (!escape) {
                if (c == '%' && strict) {
                    return null;
                }
                out.append(c);
                continue;
            }
            char decoded = (char) HexFormat.fromHexDigits(text, i + 1, i + 3);
            if (!decode) {
                out.append(text.substring(i, i + 3).toUpperCase(Locale.ROOT));
            } else if (isUnreserved(decoded)) {
                out.append(decoded);
            } else {
                out.append(text, i, i + 3);
            }
            i += 2;
        }
        return out.toString();
    }

    /** RFC 3986 section 2.3. */
    private static boolean isUnreserved(char c) {
        return c < 128 && (Character.isLetterOrDigit(c) || "-._~".indexOf(c) >= 0);
    }
}
