package io.aplomb.daemon.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.host.security.InsecureTrustManager;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleCertificateTest {
    @TempDir private Path directory;

    /** Returns the fingerprint of the certificate that a new client receives. */
    private static String presented(ServerSocket server) throws Exception {
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, new TrustManager[] {new InsecureTrustManager()}, null);
        try (SSLSocket socket =
                        (SSLSocket)
                                client.getSocketFactory()
                                        .createSocket(
                                                server.getInetAddress(), server.getLocalPort());
                SSLSocket accepted = (SSLSocket) server.accept()) {
            Thread handshake = Thread.ofVirtual().start(accepted::getSession);
            socket.startHandshake();
            // Closing skips the available input, and hangs if the handshake reads it first.
            handshake.join();
            return HostIdentity.fingerprint(
                    (X509Certificate) socket.getSession().getPeerCertificates()[0]);
        }
    }

    @Test
    void renew_whileTheConsoleListens_changesTheCertificateOfNewConnections() throws Exception {
        ConsoleCertificate certificate = ConsoleCertificate.selfSigned(directory);
        try (ServerSocket server =
                certificate
                        .context()
                        .getServerSocketFactory()
                        .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String before = presented(server);
            assertThat(certificate.notice()).contains(before);

            String notice = ConsoleCertificate.renew(directory);

            assertThat(notice).contains(presented(server)).doesNotContain(before);
        }
    }
}
