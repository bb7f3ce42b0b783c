package io.aplomb.cluster.join;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Binary codec for requests and replies. A message is a type byte followed by its fields in order;
 * variable-length fields have a length prefix.
 */
final class EnrolCodec {

    private static final int MAX_LIST_SIZE = 10_000;

    private EnrolCodec() {}

    static byte[] encode(EnrolRequest request) {
        return toBytes(
                out -> {
                    switch (request) {
                        case EnrolRequest.Status() -> out.writeByte(1);
                        case EnrolRequest.NewKey(String node) -> {
                            out.writeByte(2);
                            text(out, node);
                        }
                        case EnrolRequest.Prepare prepare -> {
                            out.writeByte(3);
                            bytes(out, prepare.certificate());
                            bytes(out, prepare.authority());
                            out.writeBoolean(prepare.authorityKey().isPresent());
                            bytes(out, prepare.authorityKey().orElse(new byte[0]));
                            bytes(out, prepare.membership());
                        }
                        case EnrolRequest.Start() -> out.writeByte(4);
                        case EnrolRequest.Stop() -> out.writeByte(5);
                        case EnrolRequest.Enable(boolean on) -> {
                            out.writeByte(6);
                            out.writeBoolean(on);
                        }
                        case EnrolRequest.Destroy() -> out.writeByte(7);
                        case EnrolRequest.Forward(List<String> arguments) -> {
                            out.writeByte(8);
                            texts(out, arguments);
                        }
                        case EnrolRequest.Introduce(Map<String, String> hosts) -> {
                            out.writeByte(10);
                            texts(out, List.copyOf(hosts.keySet()));
                            texts(out, List.copyOf(hosts.values()));
                        }
                        case EnrolRequest.Join join -> {
                            out.writeByte(9);
                            text(out, join.node());
                            texts(out, join.addresses());
                            out.writeInt(join.linkPort());
                            out.writeInt(join.storePort());
                        }
                    }
                });
    }

    static EnrolRequest request(byte[] encoded) throws IOException {
        return read(
                encoded,
                in ->
                        switch (in.readUnsignedByte()) {
                            case 1 -> new EnrolRequest.Status();
                            case 2 -> new EnrolRequest.NewKey(text(in));
                            case 3 -> prepare(in);
                            case 4 -> new EnrolRequest.Start();
                            case 5 -> new EnrolRequest.Stop();
                            case 6 -> new EnrolRequest.Enable(in.readBoolean());
                            case 7 -> new EnrolRequest.Destroy();
                            case 8 -> new EnrolRequest.Forward(texts(in));
                            case 9 ->
                                    new EnrolRequest.Join(
                                            text(in), texts(in), in.readInt(), in.readInt());
                            case 10 -> introduce(texts(in), texts(in));
                            default -> throw new IOException("unknown request type");
                        });
    }

    private static EnrolRequest introduce(List<String> names, List<String> fingerprints)
            throws IOException {
        if (names.size() != fingerprints.size()) {
            throw new IOException("names and fingerprints do not match");
        }
        Map<String, String> hosts = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            hosts.put(names.get(i), fingerprints.get(i));
        }
        return new EnrolRequest.Introduce(hosts);
    }

    private static EnrolRequest prepare(DataInputStream in) throws IOException {
        byte[] certificate = bytes(in);
        byte[] authority = bytes(in);
        boolean withKey = in.readBoolean();
        byte[] key = bytes(in);
        return new EnrolRequest.Prepare(
                certificate, authority, withKey ? Optional.of(key) : Optional.empty(), bytes(in));
    }

    static byte[] encode(EnrolReply reply) {
        return toBytes(
                out -> {
                    switch (reply) {
                        case EnrolReply.Status status -> {
                            out.writeByte(1);
                            text(out, status.host());
                            text(out, status.version());
                            text(out, status.cluster());
                            out.writeBoolean(status.running());
                            out.writeBoolean(status.enabled());
                        }
                        case EnrolReply.Key(byte[] request) -> {
                            out.writeByte(2);
                            bytes(out, request);
                        }
                        case EnrolReply.Done() -> out.writeByte(3);
                        case EnrolReply.Refused(String reason) -> {
                            out.writeByte(4);
                            text(out, reason);
                        }
                        case EnrolReply.Output output -> {
                            out.writeByte(5);
                            out.writeInt(output.exit());
                            text(out, output.output());
                            text(out, output.errors());
                        }
                    }
                });
    }

    static EnrolReply reply(byte[] encoded) throws IOException {
        return read(
                encoded,
                in ->
                        switch (in.readUnsignedByte()) {
                            case 1 ->
                                    new EnrolReply.Status(
                                            text(in),
                                            text(in),
                                            text(in),
                                            in.readBoolean(),
                                            in.readBoolean());
                            case 2 -> new EnrolReply.Key(bytes(in));
                            case 3 -> new EnrolReply.Done();
                            case 4 -> new EnrolReply.Refused(text(in));
                            case 5 -> new EnrolReply.Output(in.readInt(), text(in), text(in));
                            default -> throw new IOException("unknown reply type");
                        });
    }

    // Fields

    static void text(DataOutputStream out, String text) throws IOException {
        bytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(DataInputStream in) throws IOException {
        return new String(bytes(in), StandardCharsets.UTF_8);
    }

    private static void texts(DataOutputStream out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            text(out, text);
        }
    }

    private static List<String> texts(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > MAX_LIST_SIZE) {
            throw new IOException("invalid list length");
        }
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            texts.add(text(in));
        }
        return texts;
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
