package io.aplomb.host.notify;

import io.aplomb.host.probe.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A sender of syslog messages over TLS (RFC 5424 and RFC 5425), which verifies the server's
 * certificate and name. The protocol has no acknowledgment. Each batch therefore has its own
 * connection, whose orderly end shows that the server has read all of it. Not thread-safe.
 */
public final class SyslogSender implements Closeable {
    /** The limit of the connection, of the handshake and of each write and read. */
    private static final int TIMEOUT_MS = 30_000;

    /** The size of a record of TLS. */
    private static final int CHUNK_BYTES = 1 << 14;

    /** By default, rsyslog takes a frame of more than 200,000 bytes for a fault of the framing. */
    private static final int MAX_TEXT_CHARS = 64_000;

    /** The facility local0 with the severity informational, and the version. */
    private static final String START = "<134>1 ";

    private static final int MAX_APPLICATION_CHARS = 48;
    private static final int MAX_PROCESS_CHARS = 128;

    private final String host;
    private final int port;
    private final SSLContext trust;
    private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();
    private @Nullable Connection connection;

    /**
     * A message. The names consist of printable ASCII characters other than the space.
     *
     * @param time with a precision of at most microseconds
     */
    public record Message(
            Instant time, String machine, String application, String process, String text) {}

    /** Closing the socket of TLS would wait for a blocked write. */
    private record Connection(Socket tcp, SSLSocket tls) {}

    /**
     * Reads the authorities, without connecting.
     *
     * @param caFile a PEM file; by default, the authorities are those of the machine
     */
    public SyslogSender(String host, int port, Optional<String> caFile) throws IOException {
        this.host = host;
        this.port = port;
        this.trust = TrustFile.ofFileOrMachine(caFile);
    }

    /** Adds a message to the batch. After a failure, only {@link #close} may follow. */
    public void add(Message it) throws IOException {
        byte[] bytes =
                (START
                                + it.time()
                                + " "
                                + it.machine()
                                + " "
                                + cut(it.application(), MAX_APPLICATION_CHARS)
                                + " "
                                + cut(it.process(), MAX_PROCESS_CHARS)
                                + " - - "
                                + cut(it.text(), MAX_TEXT_CHARS))
                        .getBytes(StandardCharsets.UTF_8);
        waiting.writeBytes((bytes.length + " ").getBytes(StandardCharsets.UTF_8));
        waiting.writeBytes(bytes);
        if (waiting.size() >= CHUNK_BYTES) {
            write(false);
        }
    }

    private static String cut(String text, int chars) {
        return text.substring(0, Math.min(text.length(), chars));
    }

    /** Ends the batch, and returns once the server has read it. Returns false if it was empty. */
    public boolean finish() throws IOException {
        if (connection == null && waiting.size() == 0) {
            return false;
        }
        write(true);
        close();
        return true;
    }

    private void write(boolean isLast) throws IOException {
        Connection open = connection == null ? connect() : connection;
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        var _ =
                written.completeOnTimeout(false, TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .thenAccept(inTime -> {
                            if (!inTime) {
                                abort(open.tcp);
                            }
                        });
        try {
            waiting.writeTo(open.tls.getOutputStream());
            waiting.reset();
            if (isLast) {
                awaitEnd(open.tls);
            }
        } catch (IOException failed) {
            throw written.isDone() ? new IOException("the server does not answer", failed) : failed;
        } finally {
            written.complete(true);
        }
    }

    /**
     * A server that closes without having read everything resets the connection, or closes before
     * the sender (RFC 5425 section 4.4).
     */
    private static void awaitEnd(SSLSocket tls) throws IOException {
        try {
            tls.setSoTimeout(1);
            int _ = tls.getInputStream().read();
            throw new IOException("the server has closed the connection, or is no syslog server");
        } catch (SocketTimeoutException _) {
            tls.setSoTimeout(TIMEOUT_MS);
        }
        tls.shutdownOutput();
        if (tls.getInputStream().read() >= 0) {
            throw new IOException("the server is no syslog server");
        }
    }

    /** The first write makes the handshake. */
    private Connection connect() throws IOException {
        Socket tcp = Endpoint.of(host, port, TIMEOUT_MS).connect();
        SSLSocket tls = (SSLSocket) trust.getSocketFactory().createSocket(tcp, host, port, true);
        connection = new Connection(tcp, tls);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        return connection;
    }

    private static void abort(Socket tcp) {
        try {
            tcp.close();
        } catch (IOException _) {
            // The descriptor is released in any case.
        }
    }

    /** Gives up the batch. Another can follow. */
    @Override
    public void close() {
        if (connection != null) {
            abort(connection.tcp);
        }
        connection = null;
        waiting.reset();
    }
}
