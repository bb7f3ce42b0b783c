package io.aplomb.databases.dump;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The bytes of a dump, with a look ahead and the current position. Not thread-safe. */
final class DumpInput {
    static final int END = -1;

    private static final int BUFFER_BYTES = 1 << 16;

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int next;
    private int limit;
    private long sizeBytes;
    private long line = 1;

    DumpInput(InputStream in) {
        this.in = in;
    }

    /** Returns a byte that is a few places ahead, or {@link #END}. */
    int peek(int offset) throws IOException {
        if (next + offset >= limit) {
            System.arraycopy(buffer, next, buffer, 0, limit - next);
            limit -= next;
            next = 0;
            int count = in.readNBytes(buffer, limit, buffer.length - limit);
            limit += count;
            sizeBytes += count;
        }
        return next + offset < limit ? Byte.toUnsignedInt(buffer[next + offset]) : END;
    }

    /** Returns the next byte, which the statement needs. */
    int take() throws IOException {
        int value = peek(0);
        if (value == END) {
            throw new IOException("the dump ends inside a statement; make or copy it again");
        }
        next++;
        line += value == '\n' ? 1 : 0;
        return value;
    }

    /** Returns whether a short text comes next. */
    boolean isAt(String text) throws IOException {
        for (int i = 0; i < text.length(); i++) {
            if (peek(i) != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Copies a line of any length, with its end. */
    void copyLine(OutputStream out) throws IOException {
        while (peek(0) != '\n' && peek(0) != END) {
            int start = next;
            while (next < limit && buffer[next] != '\n') {
                next++;
            }
            out.write(buffer, start, next - start);
        }
        out.write(take());
    }

    long line() {
        return line;
    }

    /** Returns the number of bytes that have been read from the stream. */
    long sizeBytes() {
        return sizeBytes;
    }
}
