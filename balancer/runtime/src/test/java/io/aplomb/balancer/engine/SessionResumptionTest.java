package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Ports;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code ssl_fc_is_resumed} with a client that caches its TLS sessions. */
class SessionResumptionTest {

    private static final int TIMEOUT_MS = 30_000;

    private final int port = Ports.free();

    @ParameterizedTest
    @CsvSource({
        "TLSv1.2, '', TLSv1.2 1",
        "TLSv1.3, '', TLSv1.3 1",
        "TLSv1.2, no-tls-tickets, TLSv1.2 1",
        "TLSv1.3, no-tls-tickets, TLSv1.3 1"
    })
    void session_resumed_isDistinguishedFromANewOne(String version, String options, String second)
            throws Exception {
        try (ServerUnderTest _ = ServerUnderTest.start(config(options))) {
            SSLContext client = newClient();
            assertThat(request(client, version)).isEqualTo(version + " 0");
            assertThat(request(client, version)).isEqualTo(second);
            assertThat(request(newClient(), version)).isEqualTo(version + " 0");
        }
    }

    @Test
    void session_createdBeforeAReload_isResumed() throws Exception {
        try (ServerUnderTest server = ServerUnderTest.start(config(""))) {
            SSLContext client = newClient();
            assertThat(request(client, "TLSv1.3")).isEqualTo("TLSv1.3 0");
            server.reload(config(""));
            assertThat(request(client, "TLSv1.3")).isEqualTo("TLSv1.3 1");
        }
    }

    @Test
    void session_createdUnderOtherClientVerification_isNotResumed() throws Exception {
        try (ServerUnderTest server = ServerUnderTest.start(config(""))) {
            SSLContext client = newClient();
            assertThat(request(client, "TLSv1.3")).isEqualTo("TLSv1.3 0");
            server.reload(
                    config("verify optional ca-file " + ServerUnderTest.certificate("ca.pem")));
            assertThat(request(client, "TLSv1.3")).isEqualTo("TLSv1.3 0");
        }
    }

    @Test
    void session_withoutCacheAndTickets_isNotResumed() throws Exception {
        String global =
                ServerUnderTest.global(
                        "tune.ssl.cachesize 0\nssl-default-bind-options no-tls-tickets");
        try (ServerUnderTest _ = ServerUnderTest.start(global + config(""))) {
            SSLContext client = newClient();
            assertThat(request(client, "TLSv1.2")).isEqualTo("TLSv1.2 0");
            assertThat(request(client, "TLSv1.2")).isEqualTo("TLSv1.2 0");
        }
    }

    private String config(String options) {
        return """
        frontend f
            bind 127.0.0.1:%d ssl crt %s %s
            http-request return status 200 content-type text/plain lf-string "%%[ssl_fc_protocol] %%[ssl_fc_is_resumed]"
        """
                .formatted(port, ServerUnderTest.certificate("site-pkcs1.pem"), options);
    }

    private static SSLContext newClient() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), new SecureRandom());
        return context;
    }

    /** Sends a request and returns the response body. The client's context caches its sessions. */
    private String request(SSLContext client, String version) throws Exception {
        try (SSLSocket socket =
                (SSLSocket)
                        client.getSocketFactory()
                                .createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.setEnabledProtocols(new String[] {version});
            socket.getOutputStream()
                    .write(
                            "GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            String response =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return response.substring(response.indexOf("\r\n\r\n") + 4);
        }
    }
}
