package io.aplomb.balancer.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.protocol.http2.Frames;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.UncheckedIOException;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsClosureTest {
    /** Far more than the kernel can buffer. */
    private static final int MAX_MIB = 256;

    @ParameterizedTest
    @CsvSource({
        "tcp, '', true",
        "http, '', true",
        "http, proto h2, true",
        "tcp, '', false",
        "http, '', false",
        "http, proto h2, false"
    })
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void download_whoseClientHasClosed_ends(String mode, String proto, boolean notifies)
            throws Exception {
        String request =
                proto.isEmpty()
                        ? "GET / HTTP/1.1\r\nhost: h\r\n\r\n"
                        : Frames.PREFACE
                                + Frames.get(1, "/")
                                + Frames.windowUpdate(0, 1 << 30)
                                + Frames.windowUpdate(1, 1 << 30);
        String config =
                """
                listen f
                    mode %s
                    bind 127.0.0.1:%d ssl crt %s %s
                    timeout client 1h
                    timeout server 1h
                    server s 127.0.0.1:%d
                """;
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        int port = Ports.free();
        try (ScriptedServer origin = ScriptedServer.listening();
                var _ =
                        ServerUnderTest.start(
                                config.formatted(
                                        mode,
                                        port,
                                        ServerUnderTest.certificate("site-pkcs1.pem"),
                                        proto,
                                        origin.port()));
                Wire plain = ScriptedClient.connect(port);
                Socket client =
                        tls.getSocketFactory()
                                .createSocket(plain.socket(), "127.0.0.1", port, true)) {
            client.getOutputStream().write(request.getBytes(ISO_8859_1));
            Wire server = origin.accept();
            server.readHead();
            if (notifies) {
                client.shutdownOutput();
            } else {
                plain.finishSending();
            }
            Polling.pause(100); // the proxy has stopped reading, so only a write detects the reset
            plain.reset();
            assertThatThrownBy(() -> writeRepeatedly(server))
                    .isInstanceOf(UncheckedIOException.class);
        }
    }

    private static void writeRepeatedly(Wire server) {
        server.send("HTTP/1.1 200 OK\r\n\r\n");
        byte[] mebibyte = new byte[1 << 20];
        for (int i = 0; i < MAX_MIB; i++) {
            server.send(mebibyte);
        }
    }
}
