package io.aplomb.cluster.link;

import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.cluster.pki.ClusterTls;
import io.aplomb.cluster.pki.NodeSubject;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * Warms up TLS with an in-memory handshake of the node with itself. The first handshake in a JVM
 * loads hundreds of classes, which must not happen on a latency-critical thread.
 */
final class TlsWarmup {

    /** Limit that detects a handshake that never finishes. A normal one takes far fewer steps. */
    private static final int MAX_STEPS = 100;

    private final SSLEngine client;
    private final SSLEngine server;
    private final ByteBuffer toServer;
    private final ByteBuffer toClient;

    private TlsWarmup(SSLContext context) {
        client = ClusterTls.engine(context, true);
        server = ClusterTls.engine(context, false);
        int size = 2 * client.getSession().getPacketBufferSize();
        toServer = ByteBuffer.allocate(size);
        toClient = ByteBuffer.allocate(size);
    }

    /**
     * Runs the handshake.
     *
     * @throws GeneralSecurityException if the node does not trust its own certificate, because it
     *     has expired or was not issued by its CA
     */
    static void run(ClusterIdentity identity) throws GeneralSecurityException {
        SSLContext context =
                ClusterTls.context(identity, identity.subject()::equals, InstantSource.system());
        try {
            TlsWarmup warmup = new TlsWarmup(context);
            warmup.handshake();
            NodeSubject.of((X509Certificate) warmup.server.getSession().getPeerCertificates()[0]);
        } catch (SSLException refused) {
            throw new GeneralSecurityException(
                    "this node's certificate is unusable: " + refused.getMessage(), refused);
        }
    }

    private void handshake() throws SSLException {
        client.beginHandshake();
        server.beginHandshake();
        for (int step = 0; step < MAX_STEPS; step++) {
            boolean clientIdle = step(client, toClient, toServer);
            boolean serverIdle = step(server, toServer, toClient);
            if (clientIdle && serverIdle && toClient.position() == 0 && toServer.position() == 0) {
                return;
            }
        }
        throw new SSLException("the handshake does not finish");
    }

    /** Performs the engine's next step and returns whether it has finished handshaking. */
    private static boolean step(SSLEngine engine, ByteBuffer in, ByteBuffer out)
            throws SSLException {
        return switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> {
                engine.getDelegatedTask().run();
                yield false;
            }
            case NEED_WRAP -> {
                engine.wrap(ByteBuffer.allocate(0), out);
                yield false;
            }
            case NEED_UNWRAP, NEED_UNWRAP_AGAIN, NOT_HANDSHAKING, FINISHED -> {
                in.flip();
                engine.unwrap(
                        in, ByteBuffer.allocate(engine.getSession().getApplicationBufferSize()));
                in.compact();
                yield engine.getHandshakeStatus()
                        == SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING;
            }
        };
    }
}
