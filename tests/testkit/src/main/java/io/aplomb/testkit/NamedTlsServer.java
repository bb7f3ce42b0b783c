package io.aplomb.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A TLS server on the loopback address, whose self-signed certificate has the common name {@code
 * localhost} and an alternative name of the test's choice. Thread-safe.
 */
public final class NamedTlsServer implements AutoCloseable {
    /** A greeting for HTTP clients. */
    public static final String HTTP_OK =
            "HTTP/1.1 200 OK\r\nContent-Length: 7\r\nConnection: close\r\n\r\nreached";

    private static final String PASSWORD = "password";
    private static final int TIMEOUT_MS = 30_000;
    private static final int REQUEST_BYTES = 16_384;

    private final SSLContext context = SSLContext.getInstance("TLS");
    private final AtomicInteger requests = new AtomicInteger();
    private final ServerSocket listener;
    private final Path certificate;

    /**
     * Starts the server.
     *
     * @param alternativeName in keytool's notation, such as {@code dns:localhost}
     * @param greeting {@link #HTTP_OK}, or what it sends before the client says anything
     */
    public NamedTlsServer(Path directory, String alternativeName, String greeting)
            throws IOException, GeneralSecurityException, InterruptedException {
        KeyStore store = generate(directory.resolve("server.p12"), alternativeName);
        certificate =
                Files.writeString(
                        directory.resolve("server.crt"),
                        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                                .formatted(
                                        Base64.getMimeEncoder()
                                                .encodeToString(
                                                        store.getCertificate("server")
                                                                .getEncoded())));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        listener =
                context.getServerSocketFactory()
                        .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> serve(greeting));
    }

    private static KeyStore generate(Path file, String alternativeName)
            throws IOException, GeneralSecurityException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(
                List.of(
                        "-genkeypair",
                        "-alias",
                        "server",
                        "-keyalg",
                        "EC",
                        "-groupname",
                        "secp256r1",
                        "-dname",
                        "CN=localhost"));
        command.addAll(
                List.of(
                        "-ext",
                        "san=" + alternativeName,
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        PASSWORD));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.waitFor() != 0) {
            throw new IOException(output);
        }
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    private void serve(String greeting) {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                socket.setSoTimeout(TIMEOUT_MS);
                boolean clientBegins = greeting.equals(HTTP_OK);
                if (clientBegins) {
                    receive(socket);
                }
                socket.getOutputStream().write(greeting.getBytes(StandardCharsets.US_ASCII));
                if (!clientBegins) {
                    receive(socket);
                }
            } catch (IOException _) {
                // The client has refused the certificate, or the server is closed.
            }
        }
    }

    private void receive(Socket socket) throws IOException {
        if (socket.getInputStream().read(new byte[REQUEST_BYTES]) > 0) {
            requests.incrementAndGet();
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Returns the certificate's file, in PEM format. */
    public Path certificate() {
        return certificate;
    }

    /** Returns a context that trusts the certificate. */
    public SSLContext context() {
        return context;
    }

    /** Returns whether a client has accepted the certificate, and sent something. */
    public boolean wasReached() {
        return requests.get() > 0;
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
