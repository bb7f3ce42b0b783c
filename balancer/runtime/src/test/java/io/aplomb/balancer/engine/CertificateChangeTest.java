package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Ports;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests, from the client's side, certificate changes on a running load balancer. */
class CertificateChangeTest {

    private static final int TIMEOUT_MS = 30_000;
    private static final long PAUSE_NS = 50_000_000;
    private static final String SITE = "CN=www.example.test";
    private static final String OTHER = "CN=other.example.test";

    @TempDir private Path directory;
    private final int port = Ports.free();
    private Path site = Path.of("");

    @BeforeEach
    void installCertificate() throws IOException {
        site = directory.resolve("site.pem");
        Files.writeString(site, pem("site-pkcs1.pem"));
    }

    @Test
    void commit_leavesConnectionsAlone_andServesNewOnesWithTheNewCertificate() throws Exception {
        try (ServerUnderTest running = ServerUnderTest.start(config());
                SSLSocket old = connect("www.example.test")) {
            assertThat(presentedOn(old)).isEqualTo(SITE);
            run(running, "set ssl cert " + site + " <<\n" + pem("other-sec1.pem"));
            assertThat(run(running, "commit ssl cert " + site)).contains("Success!");

            assertThat(presented("www.example.test")).isEqualTo(OTHER);
            assertThat(request(old)).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void renewedFile_isServedWithoutAReload() throws Exception {
        try (ServerUnderTest _ = ServerUnderTest.start(config())) {
            assertThat(presented("www.example.test")).isEqualTo(SITE);
            Path renewed = directory.resolve("renewed");
            Files.writeString(renewed, pem("other-sec1.pem"));
            Files.move(renewed, site, StandardCopyOption.ATOMIC_MOVE);
            while (!presented("www.example.test").equals(OTHER)) {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    private static String run(ServerUnderTest running, String command) {
        return running.server().command(command);
    }

    private String config() {
        return """
        frontend f
            bind 127.0.0.1:%d ssl crt %s
            http-request return status 200
        """
                .formatted(port, site);
    }

    private static String pem(String name) throws IOException {
        return Files.readString(Path.of(ServerUnderTest.certificate(name)));
    }

    private String presented(String serverName) throws Exception {
        try (SSLSocket socket = connect(serverName)) {
            return presentedOn(socket);
        }
    }

    private static String presentedOn(SSLSocket socket) throws IOException {
        return socket.getSession().getPeerPrincipal().getName();
    }

    private SSLSocket connect(String serverName) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), new SecureRandom());
        SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MS);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(serverName)));
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** Sends a request and returns the status line of the response. */
    private static String request(SSLSocket socket) throws IOException {
        socket.getOutputStream()
                .write("GET / HTTP/1.1\r\nHost: h\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        StringBuilder line = new StringBuilder();
        for (int nextByte = socket.getInputStream().read();
                nextByte >= 0 && nextByte != '\n';
                nextByte = socket.getInputStream().read()) {
            line.append((char) nextByte);
        }
        return line.toString();
    }
}
