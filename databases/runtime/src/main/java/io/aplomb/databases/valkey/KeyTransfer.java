package io.aplomb.databases.valkey;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The copy of an application's keys, with their times to live, and of its functions, from one
 * server to another that is not its replica. Nothing may write to either meanwhile. No value is
 * held in memory. Not thread-safe.
 *
 * <p>The stream has, for each key, its database, its name, its time to live and the output of
 * {@code DUMP}. It ends with the output of {@code FUNCTION DUMP}.
 */
public record KeyTransfer(ValkeyConnection server) {
    /** The number of keys whose commands are sent before their replies are read. */
    private static final int BATCH = 200;

    /** The number that follows the last key, in place of a database. */
    private static final int END = -1;

    /** The reply of {@code PTTL} for a key that does not expire. */
    private static final long NO_EXPIRY = -1;

    /** Writes all keys of the application's databases. */
    public void send(OutputStream stream) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
        forEachKey((database, key, ttlMs) -> {
            out.writeInt(database);
            out.writeInt(key.length());
            out.writeBytes(key);
            out.writeLong(ttlMs);
            server.copyReply(out);
        });
        out.writeInt(END);
        server.send("FUNCTION", "DUMP");
        server.copyReply(out);
        out.flush();
    }

    /**
     * Writes the commands that create all keys of the application's databases, as {@code valkey-cli
     * --pipe} reads them, and returns the number of keys.
     */
    public long writeCommands(OutputStream stream) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
        AtomicLong count = new AtomicLong();
        forEachKey((database, key, ttlMs) -> {
            int lengthBytes = server.beginReply();
            if (lengthBytes >= 0) {
                out.writeBytes("*2\r\n" + bulk("SELECT") + bulk(Integer.toString(database)));
                out.writeBytes(
                        "*4\r\n"
                                + bulk("RESTORE")
                                + bulk(key)
                                + bulk(Long.toString(ttlMs))
                                + "$"
                                + lengthBytes
                                + "\r\n");
                server.endReply(out, lengthBytes);
                out.writeBytes("\r\n");
                count.incrementAndGet();
            }
        });
        out.flush();
        return count.get();
    }

    private static String bulk(String bytes) {
        return "$" + bytes.length() + "\r\n" + bytes + "\r\n";
    }

    /** The work for one key, which must read the reply to its {@code DUMP}. */
    private interface KeyVisitor {
        /** Receives the time to live as {@code RESTORE} takes it, where 0 means no expiry. */
        void visit(int database, String key, long ttlMs) throws IOException;
    }

    private void forEachKey(KeyVisitor visitor) throws IOException {
        server.useBytes();
        for (int database = 0; database < ValkeyConnection.OWN_DATABASE; database++) {
            server.call("SELECT", database);
            String cursor = "0";
            do {
                List<String> reply = server.call("SCAN", cursor, "COUNT", BATCH);
                cursor = reply.getFirst();
                visit(database, reply.subList(1, reply.size()), visitor);
            } while (!cursor.equals("0"));
        }
    }

    private void visit(int database, List<String> keys, KeyVisitor visitor) throws IOException {
        for (String key : keys) {
            server.send("PTTL", key);
            server.send("DUMP", key);
        }
        for (String key : keys) {
            long ttlMs = Long.parseLong(server.reply().getFirst());
            visitor.visit(database, key, ttlMs == NO_EXPIRY ? 0 : Math.max(1, ttlMs));
        }
    }

    /** Replaces the application's keys on another server by those of this one. */
    void copyTo(ValkeyConnection target) throws IOException {
        Pipe pipe = Pipe.open();
        AtomicReference<IOException> cause = new AtomicReference<>();
        Thread _ =
                Thread.startVirtualThread(() -> {
                    try (OutputStream out = Channels.newOutputStream(pipe.sink())) {
                        try {
                            send(out);
                        } catch (IOException failed) {
                            cause.set(failed);
                        }
                    } catch (IOException _) {
                        // The descriptor is released all the same.
                    }
                });
        try (InputStream in = Channels.newInputStream(pipe.source())) {
            new KeyTransfer(target).receive(in);
        } catch (EOFException incomplete) {
            throw Objects.requireNonNullElse(cause.get(), incomplete);
        }
    }

    /** Deletes all keys of the application's databases. */
    public void clear() throws IOException {
        for (int database = 0; database < ValkeyConnection.OWN_DATABASE; database++) {
            server.call("SELECT", database);
            server.call("FLUSHDB", "ASYNC");
        }
    }

    /**
     * Replaces the application's keys by those that {@link #send} has written. It fails if the
     * stream is incomplete.
     */
    public void receive(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream));
        server.useBytes();
        int database = in.readInt();
        clear();
        int selected = END;
        int unanswered = 0;
        for (; database != END; database = in.readInt()) {
            if (database != selected || unanswered >= BATCH) {
                readReplies(unanswered);
                unanswered = 0;
                server.call("SELECT", database);
                selected = database;
            }
            String key = new String(in.readNBytes(in.readInt()), StandardCharsets.ISO_8859_1);
            long ttlMs = in.readLong();
            int lengthBytes = in.readInt();
            if (lengthBytes >= 0) {
                // SCAN can return a key twice.
                server.send("DEL", key);
                server.send(List.of("RESTORE", key, Long.toString(ttlMs)), in, lengthBytes);
                unanswered += 2;
            }
        }
        readReplies(unanswered);
        int lengthBytes = in.readInt();
        server.call("FUNCTION", "FLUSH");
        server.send(List.of("FUNCTION", "RESTORE"), in, lengthBytes);
        readReplies(1);
    }

    private void readReplies(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            server.reply();
        }
    }
}
