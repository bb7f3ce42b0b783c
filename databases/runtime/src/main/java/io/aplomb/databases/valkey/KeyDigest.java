package io.aplomb.databases.valkey;

import io.aplomb.base.hash.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * The digest of one key's value, which does not depend on the server's encoding of it. The value is
 * read in small pieces, so that no command delays the server. Not thread-safe.
 */
final class KeyDigest {
    /** The bytes of a string that {@link #addString} expects. */
    static final int HEAD_BYTES = 8 << 10;

    private static final int PIECE_BYTES = 1 << 20;
    private static final int PIECE_ELEMENTS = 64;

    /** The hashes of the elements of a set or a hash are kept, because a scan repeats some. */
    private static final int MAX_SCANNED_ELEMENTS = 1_000_000;

    /** The limit for a value that grows while it is read. */
    private static final int MAX_PIECES = 4_000_000;

    private final ValkeyConnection connection;
    private final String key;
    private final MessageDigest digest = Digest.SHA_256.create();
    private long sizeBytes;

    /** Begins the digest of a key on a connection that {@linkplain ValkeyConnection#useBytes}. */
    KeyDigest(ValkeyConnection connection, String key, String type, long expiresAtMs) {
        this.connection = connection;
        this.key = key;
        add(digest, key);
        add(digest, type + expiresAtMs);
    }

    long sizeBytes() {
        return sizeBytes;
    }

    String finish() {
        return HexFormat.of().formatHex(digest.digest(), 0, Long.BYTES);
    }

    private void add(MessageDigest target, String bytes) {
        target.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length()).array());
        target.update(bytes.getBytes(StandardCharsets.ISO_8859_1));
        sizeBytes += bytes.length();
    }

    /** Adds a string whose beginning has been read. */
    void addString(String head) throws IOException {
        // Bytes 8 to 15 of a HyperLogLog are a cache, which PFCOUNT also writes on a replica.
        boolean cached = head.startsWith("HYLL") && head.length() >= 16;
        add(digest, cached ? head.substring(0, 8) + head.substring(16) : head);
        boolean more = head.length() == HEAD_BYTES;
        for (long offset = HEAD_BYTES; more; offset += PIECE_BYTES) {
            String piece =
                    connection.call("GETRANGE", key, offset, offset + PIECE_BYTES - 1).getFirst();
            add(digest, piece);
            more = piece.length() == PIECE_BYTES;
        }
    }

    /** Adds a value of another type than string. */
    void addCollection(String type) throws IOException {
        switch (type) {
            case "hash" -> addScanned("HSCAN", 2);
            case "set" -> addScanned("SSCAN", 1);
            case "list", "zset" -> addOrdered(type.equals("zset"));
            case "stream" -> addStream();
            default -> throw new IOException("it has a key of the module type " + type);
        }
    }

    private void addScanned(String command, int valuesPerElement) throws IOException {
        Set<Long> hashes = new HashSet<>();
        MessageDigest element = Digest.SHA_256.create();
        String cursor = "0";
        do {
            List<String> reply = connection.call(command, key, cursor, "COUNT", PIECE_ELEMENTS);
            cursor = reply.getFirst();
            for (int i = 1; i < reply.size(); i += valuesPerElement) {
                reply.subList(i, i + valuesPerElement).forEach(value -> add(element, value));
                hashes.add(ByteBuffer.wrap(element.digest()).getLong());
            }
            if (hashes.size() > MAX_SCANNED_ELEMENTS) {
                throw new IOException("it has a hash or a set with over a million elements");
            }
        } while (!cursor.equals("0"));
        add(digest, hashes.size() + ":" + hashes.stream().mapToLong(Long::longValue).sum());
    }

    private void addOrdered(boolean scored) throws IOException {
        for (long first = 0; first < (long) MAX_PIECES * PIECE_ELEMENTS; first += PIECE_ELEMENTS) {
            long last = first + PIECE_ELEMENTS - 1;
            List<String> values =
                    scored
                            ? connection.call("ZRANGE", key, first, last, "WITHSCORES")
                            : connection.call("LRANGE", key, first, last);
            for (int i = 0; i < values.size(); i++) {
                add(digest, scored && i % 2 == 1 ? score(values.get(i)) : values.get(i));
            }
            if (values.size() < PIECE_ELEMENTS) {
                return;
            }
        }
        throw new IOException("it has a list or a sorted set that is too long");
    }

    /** Versions and encodings print the same score differently. */
    private static String score(String text) {
        return text.endsWith("inf") ? text : Double.toString(Double.parseDouble(text) + 0.0);
    }

    private void addStream() throws IOException {
        String start = "-";
        for (int piece = 0; piece < MAX_PIECES; piece++) {
            List<List<String>> entries =
                    connection.callForRows("XRANGE", key, start, "+", "COUNT", PIECE_ELEMENTS);
            entries.forEach(entry -> entry.forEach(value -> add(digest, value)));
            if (entries.size() < PIECE_ELEMENTS) {
                return;
            }
            start = "(" + entries.getLast().getFirst();
        }
        throw new IOException("it has a stream that is too long");
    }
}
