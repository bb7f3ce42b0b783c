package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.netty.SslEngineDetails;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the JDK's engines, which are used if BoringSSL is unavailable. */
class SslEngineDetailsTest {

    private static final int ROUNDS = 50;

    @Test
    void resumed_jdkEngine_isDetectedThroughTheKeyManager() throws Exception {
        List<CertificateFiles.Identity> identities =
                CertificateFiles.identities(
                        Path.of(
                                        Objects.requireNonNull(
                                                        getClass()
                                                                .getResource("/tls/site-pkcs1.pem"))
                                                .toURI())
                                .toString(),
                        CertificateSearch.DEFAULT);
        SslContext server =
                SslContextBuilder.forServer(OneKeyManager.factory(identities.getFirst().bundle()))
                        .sslProvider(SslProvider.JDK)
                        .protocols("TLSv1.3")
                        .build();
        SslContext client =
                SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .protocols("TLSv1.3")
                        .trustManager(InsecureTrustManagerFactory.INSTANCE)
                        .endpointIdentificationAlgorithm(null)
                        .build();
        assertThat(resumes(server, client)).isFalse();
        assertThat(resumes(server, client)).isTrue();
        assertThat(resumes(server, client)).isTrue();
    }

    private static boolean resumes(SslContext server, SslContext client) {
        SslHandler near = client.newHandler(ByteBufAllocator.DEFAULT, "peer.test", 443);
        SslHandler far = server.newHandler(ByteBufAllocator.DEFAULT);
        EmbeddedChannel clientEnd = new EmbeddedChannel(near);
        EmbeddedChannel serverEnd = new EmbeddedChannel(far);
        for (int round = 0; round < ROUNDS; round++) {
            transfer(clientEnd, serverEnd);
            transfer(serverEnd, clientEnd);
        }
        assertThat(near.handshakeFuture().isSuccess()).isTrue();
        boolean resumed = SslEngineDetails.resumed(far.engine());
        clientEnd.finishAndReleaseAll();
        serverEnd.finishAndReleaseAll();
        return resumed;
    }

    private static void transfer(EmbeddedChannel from, EmbeddedChannel to) {
        from.runPendingTasks();
        Object message = from.readOutbound();
        while (message != null) {
            to.writeInbound(message);
            message = from.readOutbound();
        }
        to.runPendingTasks();
    }
}
