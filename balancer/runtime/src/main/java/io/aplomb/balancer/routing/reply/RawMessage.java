package io.aplomb.balancer.routing.reply;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.base.Bytes;
import io.aplomb.http.FieldName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Parsed content of an {@code errorfile} (manual 4.2 "errorfile"): a status line, fields, an empty
 * line and the verbatim body. Lines may end in a bare LF.
 *
 * @param hasLength whether there is a Content-Length; otherwise the body ends when the connection
 *     closes
 * @param close whether the file's Connection field requests a close
 */
public record RawMessage(
        int minorVersion,
        int status,
        String reason,
        List<Field> fields,
        Bytes body,
        boolean hasLength,
        boolean close) {

    private static final Map<Bytes, RawMessage> PARSED = new WeakHashMap<>();

    public RawMessage {
        fields = List.copyOf(fields);
    }

    /** One field, its name in lower case. */
    public record Field(String name, String value) {}

    /** Thrown if the file is not an HTTP response. The message gives the reason. */
    public static final class InvalidMessageException extends Exception {
        InvalidMessageException(String message) {
            super(message);
        }
    }

    /**
     * Parses a message. Call it while loading the configuration, so that an invalid file is
     * reported then.
     */
    public static RawMessage parse(Bytes message) throws InvalidMessageException {
        String text = new String(message.toArray(), ISO_8859_1);
        int lineEnd = text.indexOf('\n');
        if (lineEnd < 0 || !text.startsWith("HTTP/1.")) {
            throw new InvalidMessageException("it does not begin with a status line");
        }
        String[] statusLineParts = withoutReturn(text.substring(0, lineEnd)).split(" ", 3);
        if (statusLineParts.length < 2 || !statusLineParts[1].matches("[1-5][0-9]{2}")) {
            throw new InvalidMessageException("its status line has no status of three digits");
        }
        List<Field> fields = new ArrayList<>();
        int at = lineEnd + 1;
        while (true) {
            int end = text.indexOf('\n', at);
            if (end < 0) {
                throw new InvalidMessageException("no empty line ends its header fields");
            }
            String line = withoutReturn(text.substring(at, end));
            at = end + 1;
            if (line.isEmpty()) {
                break;
            }
            fields.add(field(line));
        }
        return assemble(statusLineParts, fields, Bytes.of(text.substring(at).getBytes(ISO_8859_1)));
    }

    private static RawMessage assemble(String[] statusLineParts, List<Field> fields, Bytes body)
            throws InvalidMessageException {
        boolean close = false;
        boolean hasLength = false;
        List<Field> kept = new ArrayList<>();
        for (Field field : fields) {
            switch (field.name) {
                case "connection" -> close |= field.value.equalsIgnoreCase("close");
                case "transfer-encoding" ->
                        throw new InvalidMessageException("it may not have a Transfer-Encoding");
                case "content-length" -> {
                    // A wrong length would corrupt the connection, so send the actual one.
                    hasLength = true;
                    kept.add(new Field(field.name, Integer.toString(body.length())));
                }
                default -> kept.add(field);
            }
        }
        return new RawMessage(
                statusLineParts[0].endsWith("0") ? 0 : 1,
                Integer.parseInt(statusLineParts[1]),
                statusLineParts.length > 2 ? statusLineParts[2] : "",
                kept,
                body,
                hasLength,
                close);
    }

    private static Field field(String line) throws InvalidMessageException {
        int colon = line.indexOf(':');
        String name = colon < 0 ? "" : line.substring(0, colon);
        if (!FieldName.isValid(name)) {
            throw new InvalidMessageException("'" + line + "' is not a header field");
        }
        return new Field(name.toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }

    private static String withoutReturn(String line) {
        return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
    }

    /**
     * Returns the parsed form of a message from the running configuration, cached per file.
     *
     * @throws IllegalArgumentException if the message is invalid, which {@link #parse} should have
     *     reported earlier
     */
    static RawMessage ofChecked(Bytes message) {
        synchronized (PARSED) {
            return PARSED.computeIfAbsent(message, RawMessage::parseChecked);
        }
    }

    private static RawMessage parseChecked(Bytes message) {
        try {
            return parse(message);
        } catch (InvalidMessageException e) {
            throw new IllegalArgumentException("an unchecked errorfile: " + e.getMessage(), e);
        }
    }
}
