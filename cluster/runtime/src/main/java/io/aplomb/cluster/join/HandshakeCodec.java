package io.aplomb.cluster.join;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Binary codec for the fields of the authentication handshake. Variable-length fields have a length
 * prefix.
 */
final class HandshakeCodec {
    private HandshakeCodec() {}

    static void text(DataOutputStream out, String text) throws IOException {
        bytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(DataInputStream in) throws IOException {
        return new String(bytes(in), StandardCharsets.UTF_8);
    }

    static void bytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static byte[] bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) { // the whole frame is in memory
            throw new EOFException("a field is longer than its frame");
        }
        return in.readNBytes(length);
    }

    /** Writes the fields of a message. */
    interface Writer {
        void write(DataOutputStream out) throws IOException;
    }

    /** Reads the fields of a message. */
    interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    static byte[] toBytes(Writer writer) {
        var encoded = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(encoded)) {
            writer.write(out);
        } catch (IOException impossible) {
            throw new IllegalStateException("an in-memory stream cannot fail", impossible);
        }
        return encoded.toByteArray();
    }

    /** Decodes a value that must consume the input exactly. */
    static <T> T read(byte[] encoded, Reader<T> reader) throws IOException {
        try (var in = new DataInputStream(new ByteArrayInputStream(encoded))) {
            T value = reader.read(in);
            if (in.available() > 0) {
                throw new IOException("unexpected bytes after the last field");
            }
            return value;
        }
    }
}
