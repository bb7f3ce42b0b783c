package io.aplomb.api.platform;

import java.util.Objects;

/**
 * A request for the newest lines of an application on all machines. With a status or a duration, it
 * is for its requests, and otherwise for its output. Immutable.
 *
 * @param sinceMs milliseconds since the epoch, like {@code untilMs}; 0 for no limit
 * @param text a part of each line, or empty
 * @param status the first digits of each status, or empty
 * @param minMs the least duration of a request
 */
public record LogSearch(
        String application,
        int lines,
        long sinceMs,
        long untilMs,
        String text,
        String status,
        long minMs) {
    /** A console of the previous release sends only the application and the lines. */
    public LogSearch {
        text = Objects.requireNonNullElse(text, "");
        status = Objects.requireNonNullElse(status, "");
    }
}
