package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Read operations for probes of line-based and binary protocols. */
final class ProbeSockets {

    private static final int MAX_LINE_CHARS = 4096;

    private ProbeSockets() {}

    /** Reads a line, without its terminator. */
    static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        int next = in.read();
        while (next != '\n') {
            if (next < 0) {
                throw new UnexpectedResponseException("connection closed");
            }
            if (line.length() == MAX_LINE_CHARS) {
                throw new UnexpectedResponseException("line too long");
            }
            line.append((char) next);
            next = in.read();
        }
        return line.toString().stripTrailing();
    }

    static byte[] readFully(InputStream in, int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new UnexpectedResponseException("connection closed");
        }
        return bytes;
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
