package io.aplomb.databases.dump;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * The output of the client mariadb or mysql in its batch mode: a line for each row, with tabs
 * between the fields. It never waits for more than the next byte. Not thread-safe.
 */
final class ClientOutput {
    /** The end of a field. */
    static final int END = -1;

    private static final int BUFFER_BYTES = 1 << 16;

    /** Longer than each name, number and GTID position. */
    private static final int MAX_TEXT_BYTES = 1 << 20;

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int next;
    private int limit;
    private boolean hasField;

    ClientOutput(InputStream in) {
        this.in = in;
    }

    /** Returns the next byte of the present field, or consumes its end and returns {@link #END}. */
    int next() throws IOException {
        int value = take();
        if (value == '\t' || value == '\n') {
            hasField = value == '\t';
            return END;
        } else if (value != '\\') {
            return value;
        }
        int escaped = take();
        return switch (escaped) {
            case '0' -> 0;
            case 't' -> '\t';
            case 'n' -> '\n';
            default -> escaped;
        };
    }

    /** Returns a short field. */
    String text() throws IOException {
        return text(MAX_TEXT_BYTES);
    }

    String text(int maxBytes) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (int each = next(); each != END; each = next()) {
            if (text.size() == maxBytes) {
                throw new IOException("the client has printed a field that is too long");
            }
            text.write(each);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    /** Returns whether the line goes on after the field that has ended. */
    boolean hasField() {
        return hasField;
    }

    /** Fails unless the line goes on. */
    void nextField() throws IOException {
        if (!hasField) {
            throw new IOException("the client has printed a row that lacks a field");
        }
    }

    private int take() throws IOException {
        if (next == limit) {
            int count = in.read(buffer);
            if (count < 0) {
                throw new IOException("the client has ended before the last row");
            }
            next = 0;
            limit = count;
        }
        return Byte.toUnsignedInt(buffer[next++]);
    }
}
