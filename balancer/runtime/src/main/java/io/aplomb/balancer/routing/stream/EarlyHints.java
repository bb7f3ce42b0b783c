package io.aplomb.balancer.routing.stream;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The 103 responses rules have made and nobody has sent yet (RFC 8297). Fields added in a row are
 * of one response.
 */
public final class EarlyHints {

    private static final String STATUS_LINE = "HTTP/1.1 103 Early Hints\r\n";
    private static final String END_OF_LINE = "\r\n";

    private final StringBuilder text = new StringBuilder();
    private boolean open;

    /** Adds a field. What would break out of its line is refused, as it would be in a header. */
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

    /** The next field begins another response. */
    public void end() {
        if (open) {
            text.append(END_OF_LINE);
            open = false;
        }
    }

    /** All of them as they are sent, which are forgotten; null when there are none. */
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
