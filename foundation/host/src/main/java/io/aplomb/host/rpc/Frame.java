package io.aplomb.host.rpc;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One message on the admin socket: kind (1 byte), length (4 bytes) and content. */
record Frame(Kind kind, byte[] content) {

    /**
     * Limit on the content size. It leaves ample room for a whole configuration and bounds memory
     * use.
     */
    static final int MAX_BYTES = 32 << 20;

    /** Protocol version. Change it whenever the meaning of a frame changes. */
    static final int VERSION = 1;

    private static final int MAX_STRINGS = 10_000;

    /** Message type. The ordinal is the value on the wire. */
    enum Kind {
        /** Client to server, always first: the command line. */
        REQUEST,
        /** Server to client: standard output. */
        OUT,
        /** Server to client: standard error. */
        ERR,
        /** Server to client, always last: the exit code in decimal. */
        EXIT,
        /** Server to client: the path of a file to read. */
        READ,
        /**
         * Server to client: the path of a file to write. The data follows in a {@link #CONTENT}
         * frame.
         */
        WRITE,
        /** Either direction: the content of a file, or other requested text. */
        CONTENT,
        /** Client to server: the reason why a request failed. */
        FAILED,
        /** Server to client: a prompt. The first byte indicates whether the input is secret. */
        ASK,
        /** Server to client: the number of milliseconds to wait for a key press. */
        KEY
    }

    static Frame of(Kind kind, String text) {
        return new Frame(kind, text.getBytes(StandardCharsets.UTF_8));
    }

    String text() {
        return new String(content, StandardCharsets.UTF_8);
    }

    void write(OutputStream out) throws IOException {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream(content.length + 5);
        DataOutputStream data = new DataOutputStream(buffer);
        data.writeByte(kind.ordinal());
        data.writeInt(content.length);
        data.write(content);
        out.write(buffer.toByteArray());
        out.flush();
    }

    /**
     * Reads the next frame, or returns null at the end of the stream.
     *
     * @throws IOException if the frame is malformed or truncated
     */
    static @Nullable Frame read(InputStream in) throws IOException {
        int kind = in.read();
        if (kind < 0) {
            return null;
        }
        if (kind >= Kind.values().length) {
            throw new IOException("unknown message kind " + kind);
        }
        int length = new DataInputStream(in).readInt();
        if (length < 0 || length > MAX_BYTES) {
            throw new IOException("a message of " + length + " bytes is too long");
        }
        byte[] content = in.readNBytes(length);
        if (content.length < length) {
            throw new EOFException("the message is truncated");
        }
        return new Frame(Kind.values()[kind], content);
    }

    static Frame request(AdminRequest request) {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        try (DataOutputStream data = new DataOutputStream(buffer)) {
            data.writeByte(VERSION);
            data.writeInt(request.columns());
            data.writeInt(request.rows());
            writeAll(data, request.arguments());
            List<String> pairs = new ArrayList<>();
            request.environment()
                    .forEach(
                            (name, value) -> {
                                pairs.add(name);
                                pairs.add(value);
                            });
            writeAll(data, pairs);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new Frame(Kind.REQUEST, buffer.toByteArray());
    }

    AdminRequest request() throws IOException {
        if (kind != Kind.REQUEST) {
            throw new IOException("expected the command line as the first message, got " + kind);
        }
        try (DataInputStream data = new DataInputStream(new ByteArrayInputStream(content))) {
            int version = data.readUnsignedByte();
            if (version != VERSION) {
                throw new IOException(
                        "the daemon and this program have different versions: restart the daemon");
            }
            int columns = data.readInt();
            int rows = data.readInt();
            List<String> arguments = readAll(data);
            List<String> pairs = readAll(data);
            Map<String, String> environment = new LinkedHashMap<>();
            for (int i = 0; i + 1 < pairs.size(); i += 2) {
                environment.put(pairs.get(i), pairs.get(i + 1));
            }
            return new AdminRequest(arguments, environment, columns, rows);
        }
    }

    private static void writeAll(DataOutputStream data, List<String> strings) throws IOException {
        data.writeInt(strings.size());
        for (String string : strings) {
            byte[] encoded = string.getBytes(StandardCharsets.UTF_8);
            data.writeInt(encoded.length);
            data.write(encoded);
        }
    }

    private static List<String> readAll(DataInputStream data) throws IOException {
        int count = data.readInt();
        if (count < 0 || count > MAX_STRINGS) {
            throw new IOException("too many arguments: " + count);
        }
        List<String> strings = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int length = data.readInt();
            byte[] encoded = length < 0 ? new byte[0] : data.readNBytes(length);
            if (encoded.length != length) {
                throw new EOFException("the message is truncated");
            }
            strings.add(new String(encoded, StandardCharsets.UTF_8));
        }
        return strings;
    }
}
