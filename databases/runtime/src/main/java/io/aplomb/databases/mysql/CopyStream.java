package io.aplomb.databases.mysql;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * The protocol with which a primary's daemon sends a copy of the files. {@link #sendKeepalive} and
 * {@link #close} are thread-safe.
 *
 * <pre>
 * stream = *(length data | keepalive) zero verdict
 * </pre>
 *
 * <p>The verdict is an error message, or an empty text if the copy is complete.
 */
final class CopyStream implements Closeable {
    /** The time without any message after which either side gives up. */
    static final Duration SILENCE_LIMIT = Duration.ofMinutes(1);

    /** The capacity of a pipe. */
    private static final int CHUNK_BYTES = 64 << 10;

    private static final int KEEPALIVE = -1;
    private static final int MAX_VERDICT_CHARS = 2_000;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    /** Guarded by this. */
    private boolean sendingData;

    CopyStream(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(Math.toIntExact(SILENCE_LIMIT.toMillis()));
        this.in = new DataInputStream(socket.getInputStream());
        this.out = new DataOutputStream(socket.getOutputStream());
    }

    void sendVerdict(String problem) throws IOException {
        out.writeUTF(problem.substring(Math.max(0, problem.length() - MAX_VERDICT_CHARS)));
        out.flush();
    }

    String receiveVerdict() throws IOException {
        try {
            return in.readUTF();
        } catch (EOFException _) {
            throw closedEarly();
        }
    }

    /** Sends all data of a source, and reports each part that the socket has accepted. */
    void sendData(InputStream source, Runnable onProgress) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        synchronized (this) {
            sendingData = true;
        }
        int length;
        do {
            length =
                    Math.max(
                            0,
                            source.read(chunk.array(), Integer.BYTES, CHUNK_BYTES - Integer.BYTES));
            synchronized (this) {
                out.write(chunk.putInt(0, length).array(), 0, Integer.BYTES + length);
                sendingData = length > 0;
            }
            onProgress.run();
        } while (length > 0);
    }

    /** Shows the receiver that the source only pauses, as when it waits for a lock. */
    synchronized void sendKeepalive() throws IOException {
        if (sendingData) {
            out.writeInt(KEEPALIVE);
        }
    }

    /** Passes on the data, and fails unless it has its end mark. */
    void receiveData(OutputStream target) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        try {
            for (int length = in.readInt(); length != 0; length = in.readInt()) {
                if (length == KEEPALIVE) {
                    continue;
                }
                if (length < 0 || length > CHUNK_BYTES) {
                    throw new IOException("the copy has a part of %d bytes".formatted(length));
                }
                in.readFully(chunk, 0, length);
                target.write(chunk, 0, length);
            }
        } catch (EOFException _) {
            throw closedEarly();
        }
    }

    private static IOException closedEarly() {
        return new IOException("the primary has closed the connection before the end of the copy");
    }

    /** Resets the connection. An orderly close would wait for a thread that is writing. */
    @Override
    public void close() throws IOException {
        if (!socket.isClosed()) {
            socket.setSoLinger(true, 0);
            socket.close();
        }
    }
}
