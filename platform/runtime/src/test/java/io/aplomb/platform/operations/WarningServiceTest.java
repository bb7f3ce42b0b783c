package io.aplomb.platform.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.pki.HostIdentity;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class WarningServiceTest {
    @Test
    void certificate_isTheOneThatTheServerPresents_andAbsentWithoutAServer() throws Exception {
        HostIdentity identity = HostIdentity.create("shop");
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry(
                "shop",
                identity.key(),
                new char[0],
                new X509Certificate[] {identity.certificate()});
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(keys, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        int port;
        try (ServerSocket server =
                context.getServerSocketFactory()
                        .createServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            port = server.getLocalPort();
            Thread.startVirtualThread(
                    new FutureTask<>(
                            () -> {
                                try (Socket client = server.accept()) {
                                    return client.getInputStream().read();
                                }
                            }));

            assertThat(WarningService.certificate("127.0.0.1", port))
                    .contains(identity.certificate());
        }
        assertThat(WarningService.certificate("127.0.0.1", port)).isEmpty();
    }
}
