package io.aplomb.platform.usage;

import io.aplomb.http.PageNames;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of the access log, without its time. Immutable.
 *
 * @param application the name of the backend up to its first dot
 * @param line the request line
 * @param status -1 if the client has left before a response
 */
public record LoggedRequest(String application, String line, int status, long durationMs) {
    private static final Pattern FORMAT =
            Pattern.compile("([a-z0-9-]+)[./][^\"]*\"(.*)\" (-?\\d{1,3}) \\S+ (-?\\d{1,15}) ms");

    /** Reads a line, or returns empty if it has another format. */
    public static Optional<LoggedRequest> parse(String text) {
        Matcher fields = FORMAT.matcher(text);
        return fields.matches()
                ? Optional.of(
                        new LoggedRequest(
                                fields.group(1),
                                fields.group(2),
                                Integer.parseInt(fields.group(3)),
                                Math.max(0, Long.parseLong(fields.group(4)))))
                : Optional.empty();
    }

    /** Returns the method and the pattern of the path, such as {@code GET /orders/*}. */
    String page() {
        String[] fields = line.split(" ", 3);
        String target = fields.length < 2 ? "" : fields[1];
        // With HTTP/2, the target has the scheme and the host.
        int authority = target.startsWith("/") ? -1 : target.indexOf("://");
        if (authority >= 0) {
            int path = target.indexOf('/', authority + 3);
            target = path < 0 ? "/" : target.substring(path);
        }
        return PageNames.pattern(fields[0] + " " + target);
    }
}
