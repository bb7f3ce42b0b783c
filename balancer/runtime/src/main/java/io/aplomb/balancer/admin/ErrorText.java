package io.aplomb.balancer.admin;

import io.aplomb.balancer.state.CapturedErrors;
import io.aplomb.balancer.state.CapturedErrors.Event;
import io.aplomb.balancer.state.CapturedErrors.Party;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formatter for {@code show errors} in HAProxy's format. The violated rule replaces HAProxy's
 * parser states.
 */
final class ErrorText {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss.SSS", Locale.ENGLISH)
                    .withZone(ZoneId.systemDefault());
    private static final int LINE_CHARS = 70;

    private ErrorText() {}

    /**
     * Formats the captured errors.
     *
     * @param proxyId the proxy to show, or -1 for all
     * @param side "request", "response", or any other value for both
     */
    static String of(CapturedErrors errors, int proxyId, String side, Instant now) {
        StringBuilder out =
                new StringBuilder(
                        "Total events captured on [%s] : %d\n"
                                .formatted(TIME.format(now), errors.total()));
        for (Event event : errors.events()) {
            if ((proxyId < 0 || proxyId == event.proxy().id())
                    && !side.equals(event.isRequest() ? "response" : "request")) {
                out.append(heading(event));
                dump(event.head().bytes(), out);
            }
        }
        return out.toString();
    }

    private static String heading(Event event) {
        String frontend = named("frontend", event.frontend());
        String backend = named("backend", event.backend());
        String between =
                event.isRequest()
                        ? frontend + ": invalid request\n  " + backend
                        : backend + ": invalid response\n  " + frontend;
        CapturedErrors.Head head = event.head();
        return " \n[%s] %s, %s, event #%d, src %s\n"
                        .formatted(
                                TIME.format(event.time()),
                                between,
                                named("server", event.server()),
                                event.number(),
                                event.source())
                + "  len %d, error at position %d: %s\n  \n"
                        .formatted(head.bytes().length(), head.position(), head.violation());
    }

    private static String named(String kind, Party party) {
        return "%s %s (#%d)".formatted(kind, party.name(), party.id());
    }

    /**
     * Appends the data with an offset before each line; a plus sign marks the continuation of a
     * long line.
     */
    private static void dump(String bytes, StringBuilder out) {
        int at = 0;
        while (at < bytes.length()) {
            boolean continued = at > 0 && bytes.charAt(at - 1) != '\n';
            out.append("  %05d%c ".formatted(at, continued ? '+' : ' '));
            int end = out.length() + LINE_CHARS;
            char last;
            do {
                last = bytes.charAt(at++);
                out.append(printable(last));
            } while (last != '\n' && at < bytes.length() && out.length() < end);
            out.append('\n');
        }
    }

    private static String printable(char c) {
        return switch (c) {
            case '\t' -> "\\t";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\\' -> "\\\\";
            default -> c >= ' ' && c <= '~' ? String.valueOf(c) : "\\x%02X".formatted((int) c);
        };
    }
}
