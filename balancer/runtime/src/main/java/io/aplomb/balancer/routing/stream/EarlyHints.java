package io.aplomb.balancer.routing.stream;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Buffer of the unsent 103 responses that rules have produced (RFC 8297). Consecutive fields form
 * one response. Not thread-safe.
 */
public final class EarlyHints {

    private static final String STATUS_LINE = "HTTP/1.1 103 Early Hints\r\n";
    private static final String END_OF_LINE = "\r\n";

    private final StringBuilder text = new StringBuilder();
    private boolean open;

    /** Adds a field. Returns false if the value contains CR, LF or NUL. */
    public boolean add(String name, String value) {
        if (value.indexOf('\r') >= 0 || value.indexOf('\n') >= 0 || value.indexOf('\0') >= 0) {
            return false;
        }
        if (!open) {
            text.append(STATUS_LINE);
            open = true;
        }
        text.append(name.toLowerCase(Locale.ROOT)).append(": ").append(value).append(END_OF_LINE);
        return true;
    }

    /** Ends the current response, so that the next field starts another. */
    public void end() {
        if (open) {
            text.append(END_OF_LINE);
            open = false;
        }
    }

    /** Removes and returns the pending responses in wire format, or null if there are none. */
    public @Nullable String take() {
        end();
        if (text.isEmpty()) {
            return null;
        }
        String all = text.toString();
        clear();
        return all;
    }

    void clear() {
        text.setLength(0);
        open = false;
    }
}
