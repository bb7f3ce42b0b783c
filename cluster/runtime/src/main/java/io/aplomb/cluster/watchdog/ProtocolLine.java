package io.aplomb.cluster.watchdog;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * One line of the watchdog protocol: a verb followed by {@code key=value} fields, with special
 * bytes escaped as {@code %XX}. Both ends are this program, so a malformed line indicates a bug.
 */
record ProtocolLine(String verb, List<Field> fields) {

    private static final String UNESCAPED_CHARACTERS = "-_./:,+@~";

    /** One key-value field. */
    record Field(String key, String value) {
        int number() {
            return Integer.parseInt(value);
        }

        long longNumber() {
            return Long.parseLong(value);
        }
    }

    ProtocolLine {
        fields = List.copyOf(fields);
    }

    /** Builds a line field by field. */
    static final class Builder {
        private final String verb;
        private final List<Field> fields = new ArrayList<>();

        Builder(String verb) {
            this.verb = verb;
        }

        Builder add(String key, Object value) {
            fields.add(new Field(key, value.toString()));
            return this;
        }

        ProtocolLine build() {
            return new ProtocolLine(verb, fields);
        }
    }

    /** Reads the fields of a line in order. */
    static final class Reader {
        private final Iterator<Field> fields;

        Reader(ProtocolLine line) {
            this.fields = line.fields.iterator();
        }

        boolean hasNext() {
            return fields.hasNext();
        }

        Field next() {
            return fields.next();
        }

        /** Returns the next field, which must have the given key. */
        Field next(String key) {
            if (!fields.hasNext()) {
                throw new IllegalArgumentException("missing field " + key);
            }
            Field field = fields.next();
            if (!field.key.equals(key)) {
                throw new IllegalArgumentException(
                        field.key + " found where " + key + " is expected");
            }
            return field;
        }
    }

    static ProtocolLine parse(String text) {
        List<Field> fields = new ArrayList<>();
        String[] parts = text.split(" ", -1);
        for (int i = 1; i < parts.length; i++) {
            int equals = parts[i].indexOf('=');
            if (equals < 0) {
                throw new IllegalArgumentException("no value: " + parts[i]);
            }
            fields.add(
                    new Field(
                            parts[i].substring(0, equals),
                            unescape(parts[i].substring(equals + 1))));
        }
        return new ProtocolLine(parts[0], fields);
    }

    /** Returns the encoded line without a line terminator. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(verb);
        for (Field field : fields) {
            text.append(' ').append(field.key).append('=');
            escape(field.value, text);
        }
        return text.toString();
    }

    private static void escape(String value, StringBuilder to) {
        for (byte b : value.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) b;
            if ((c >= 'a' && c <= 'z')
                    || (c >= 'A' && c <= 'Z')
                    || (c >= '0' && c <= '9')
                    || UNESCAPED_CHARACTERS.indexOf(c) >= 0) {
                to.append(c);
            } else {
                to.append('%')
                        .append(Character.forDigit(b >> 4 & 15, 16))
                        .append(Character.forDigit(b & 15, 16));
            }
        }
    }

    private static String unescape(String escaped) {
        if (escaped.indexOf('%') < 0) {
            return escaped;
        }
        ByteBuffer bytes = ByteBuffer.allocate(escaped.length());
        for (int i = 0; i < escaped.length(); i++) {
            char c = escaped.charAt(i);
            if (c == '%') {
                if (i + 2 >= escaped.length()) {
                    throw new IllegalArgumentException("truncated escape: " + escaped);
                }
                bytes.put((byte) Integer.parseInt(escaped, i + 1, i + 3, 16));
                i += 2;
            } else {
                bytes.put((byte) c);
            }
        }
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(bytes.flip());
            return text.toString();
        } catch (CharacterCodingException broken) {
            throw new IllegalArgumentException("not UTF-8: " + escaped, broken);
        }
    }
}
