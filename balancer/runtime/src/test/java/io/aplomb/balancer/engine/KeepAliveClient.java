package io.aplomb.balancer.engine;

import io.aplomb.balancer.protocol.http2.Frames;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.Wire;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Test client that sends all its requests on one HTTP/1.1 or HTTP/2 connection. */
final class KeepAliveClient implements AutoCloseable {

    static final String PKI = ProjectDirectory.unquoted("src/test/resources/pki");

    private final Wire wire;
    private final boolean http2;
    private int stream = -1;

    /**
     * Connects.
     *
     * @param tls whether to use TLS, presenting {@code client.pem}
     */
    KeepAliveClient(int port, boolean http2, boolean tls) throws IOException {
        this.http2 = http2;
        this.wire =
                ScriptedClient.connect(
                        tls ? tlsSocket() : new Socket(), new InetSocketAddress("127.0.0.1", port));
    }

    private static Socket tlsSocket() throws IOException {
        File pem = new File(PKI, "client.pem");
        var sslContext =
                (JdkSslContext)
                        SslContextBuilder.forClient()
                                .sslProvider(SslProvider.JDK)
                                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                                .keyManager(pem, pem)
                                .build();
        return sslContext.context().getSocketFactory().createSocket();
    }

    Wire wire() {
        return wire;
    }

    void send() {
        stream += 2;
        wire.send(
                http2
                        ? (stream == 1 ? Frames.PREFACE : "") + Frames.get(stream, "/")
                        : "GET / HTTP/1.1\r\nHost: h\r\n\r\n");
    }

    /** Reads the next response; for HTTP/2, only its body. */
    String read() {
        return http2 ? Frames.await(wire, Frames.DATA) : wire.readMessage();
    }

    String request() {
        send();
        return read();
    }

    @Override
    public void close() {
        wire.close();
    }
}
