package io.aplomb.databases.valkey;

import io.aplomb.api.relay.ValkeyBarrier;
import io.aplomb.databases.server.UnixSocketFactory;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A connection to a Valkey or Redis server, in the protocol RESP2. Not thread-safe. */
public final class ValkeyConnection implements AutoCloseable {
    /** The number of the database for Aplomb's own keys. Applications use 0 to 15. */
    public static final int OWN_DATABASE = ValkeyBarrier.DATABASE;

    /** The limit of one reply. An application controls the values that the daemon reads. */
    private static final int MAX_REPLY_BYTES = 8 << 20;

    private static final int CHUNK_BYTES = 64 << 10;

    private static final int CONNECT_TIMEOUT_MS = 2_000;

    private final Socket socket;
    private final InputStream in;
    private int remainingBytes;
    private Charset charset = StandardCharsets.UTF_8;

    /** Whether every command so far has had a reply that was no error. */
    private boolean reusable = true;

    /** Takes the connection in place of {@link #close}, or returns false. */
    private Predicate<ValkeyConnection> keeper = _ -> false;

    /** The error of a server that has been running one script for several seconds. */
    static final class BusyException extends IOException {
        BusyException(String message) {
            super(message);
        }
    }

    private ValkeyConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    /**
     * Connects over TCP, and logs in.
     *
     * @param timeout the longest wait for a reply, after which a {@link SocketTimeoutException} is
     *     thrown
     */
    public static ValkeyConnection open(
            InetSocketAddress server, String user, String password, Duration timeout)
            throws IOException {
        return logIn(new Socket(), server, user, password, timeout);
    }

    /** Connects to a Unix socket, and logs in. */
    static ValkeyConnection open(Path socket, String user, String password, Duration timeout)
            throws IOException {
        return logIn(
                new UnixSocketFactory(socket.toString()).createSocket(),
                new InetSocketAddress(0),
                user,
                password,
                timeout);
    }

    private static ValkeyConnection logIn(
            Socket socket, InetSocketAddress server, String user, String password, Duration timeout)
            throws IOException {
        try {
            socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            socket.connect(server, CONNECT_TIMEOUT_MS);
            ValkeyConnection connection = new ValkeyConnection(socket);
            connection.call("AUTH", user, password);
            return connection;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    /**
     * Runs a command, and returns the values of its reply. Arrays are flattened, and null values
     * are left out.
     *
     * @throws IOException also if the reply is an error; the connection must then be closed
     */
    public List<String> call(Object... command) throws IOException {
        boolean before = reusable;
        reusable = false;
        send(command);
        List<String> values = reply();
        reusable = before;
        return values;
    }

    /** Like {@link #call}, for a reply that is an array. Each of its elements is flattened. */
    List<List<String>> callForRows(Object... command) throws IOException {
        send(command);
        remainingBytes = MAX_REPLY_BYTES;
        int type = in.read();
        String line = line();
        if (type != '*') {
            throw new IOException(line);
        }
        List<List<String>> rows = new ArrayList<>();
        for (int left = length(line); left > 0; left--) {
            rows.add(value());
        }
        return rows;
    }

    /** Makes each character of an argument or a value stand for one byte, in place of UTF-8. */
    void useBytes() {
        charset = StandardCharsets.ISO_8859_1;
    }

    /** Sends a command, whose {@link #reply} is read later. */
    void send(Object... command) throws IOException {
        StringBuilder request = new StringBuilder("*" + command.length + "\r\n");
        for (Object argument : command) {
            String text = argument.toString();
            request.append('$').append(text.getBytes(charset).length);
            request.append("\r\n").append(text).append("\r\n");
        }
        socket.getOutputStream().write(request.toString().getBytes(charset));
    }

    /** Sends a command whose last argument is read from a stream, and so can have any length. */
    void send(List<String> command, InputStream last, int lengthBytes) throws IOException {
        OutputStream out = new BufferedOutputStream(socket.getOutputStream());
        out.write(("*" + (command.size() + 1) + "\r\n").getBytes(charset));
        for (String argument : command) {
            out.write(
                    ("$" + argument.getBytes(charset).length + "\r\n" + argument + "\r\n")
                            .getBytes(charset));
        }
        out.write(("$" + lengthBytes + "\r\n").getBytes(charset));
        copy(last, out, lengthBytes);
        out.write("\r\n".getBytes(charset));
        out.flush();
    }

    /**
     * Writes the length of a reply that is a string of any length, and then its bytes. A null value
     * has the length -1.
     */
    void copyReply(DataOutputStream out) throws IOException {
        int lengthBytes = beginReply();
        out.writeInt(lengthBytes);
        if (lengthBytes >= 0) {
            endReply(out, lengthBytes);
        }
    }

    /** Reads the length of such a reply. Unless that is -1, {@link #endReply} must follow. */
    int beginReply() throws IOException {
        remainingBytes = MAX_REPLY_BYTES;
        int type = in.read();
        String line = line();
        if (type != '$') {
            throw new IOException(line);
        }
        return length(line);
    }

    /** Copies the bytes of the reply whose length has been read. */
    void endReply(OutputStream out, int lengthBytes) throws IOException {
        copy(in, out, lengthBytes);
        line();
    }

    private static void copy(InputStream from, OutputStream to, int lengthBytes)
            throws IOException {
        for (int left = lengthBytes; left > 0; ) {
            byte[] chunk = from.readNBytes(Math.min(left, CHUNK_BYTES));
            if (chunk.length == 0) {
                throw new EOFException("the connection has ended within a value");
            }
            to.write(chunk);
            left -= chunk.length;
        }
    }

    /** Offers the connection to a keeper when it is closed, unless a command has failed. */
    void offerTo(Predicate<ValkeyConnection> newKeeper) {
        keeper = newKeeper;
    }

    /** Sets the longest wait for a reply. */
    void setTimeout(Duration timeout) throws IOException {
        socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
    }

    /** Returns the default sections of {@code INFO}. */
    Info info() throws IOException {
        return Info.parse(String.join("", call("INFO")));
    }

    /** Reads one reply, or one message of a subscription. */
    List<String> reply() throws IOException {
        remainingBytes = MAX_REPLY_BYTES;
        return value();
    }

    private List<String> value() throws IOException {
        List<String> values = new ArrayList<>();
        for (long pending = 1; pending > 0; pending--) {
            int type = in.read();
            String line = line();
            switch (type) {
                case '+', ':' -> values.add(line);
                case '*' -> pending += Math.max(0, length(line));
                case '$' -> {
                    if (length(line) >= 0) {
                        values.add(new String(read(length(line)), charset));
                        line();
                    }
                }
                case '-' ->
                        throw line.startsWith("BUSY ")
                                ? new BusyException(line)
                                : new IOException(line);
                default -> throw new IOException("the server's reply is not RESP2");
            }
        }
        return values;
    }

    private static int length(String line) throws IOException {
        try {
            return Integer.parseInt(line);
        } catch (NumberFormatException invalid) {
            throw new IOException("the server's reply has an invalid length", invalid);
        }
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (byte next = read(1)[0]; next != '\n'; next = read(1)[0]) {
            line.append((char) Byte.toUnsignedInt(next));
        }
        return line.toString().strip();
    }

    private byte[] read(int count) throws IOException {
        if (count > remainingBytes) {
            throw new IOException("the server's reply is too long");
        }
        remainingBytes -= count;
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException("the server has closed the connection");
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        Predicate<ValkeyConnection> once = keeper;
        keeper = _ -> false;
        if (!reusable || !once.test(this)) {
            socket.close();
        }
    }
}
