package io.aplomb.platform.usage;

import io.aplomb.http.PageNames;
import java.util.Optional;

/**
 * A line of the access log, without its time. Immutable.
 *
 * @param application the name of the backend up to its first dot
 * @param line the request line
 * @param status -1 if the client has left before a response
 */
public record LoggedRequest(String application, String line, int status, long durationMs) {
    private static final String END = " ms";

    /**
     * Reads a line such as {@code web/node1 192.0.2.1 "GET / HTTP/1.1" 200 512 3 ms}, or returns
     * empty if it has another format. A regular expression would be most of the cost of a request's
     * history.
     */
    public static Optional<LoggedRequest> parse(String text) {
        int name = 0;
        while (name < text.length() && text.charAt(name) != '.' && text.charAt(name) != '/') {
            name++;
        }
        int end = text.length() - END.length();
        int duration = text.lastIndexOf(' ', end - 1);
        int size = text.lastIndexOf(' ', duration - 1);
        int close = text.lastIndexOf('"', size);
        int open = text.indexOf('"');
        if (name == 0 || open < name || close <= open || close + 2 > size || !text.endsWith(END)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new LoggedRequest(
                            text.substring(0, name),
                            text.substring(open + 1, close),
                            Integer.parseInt(text, close + 2, size, 10),
                            Math.max(0, Long.parseLong(text, duration + 1, end, 10))));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Returns the method and the pattern of the path, such as {@code GET /orders/*}. */
    String page() {
        int method = line.indexOf(' ');
        int version = line.indexOf(' ', method + 1);
        String target =
                method < 0 ? "" : line.substring(method + 1, version < 0 ? line.length() : version);
        // With HTTP/2, the target has the scheme and the host.
        int authority = target.startsWith("/") ? -1 : target.indexOf("://");
        if (authority >= 0) {
            int path = target.indexOf('/', authority + 3);
            target = path < 0 ? "/" : target.substring(path);
        }
        return PageNames.pattern((method < 0 ? line : line.substring(0, method)) + " " + target);
    }
}
