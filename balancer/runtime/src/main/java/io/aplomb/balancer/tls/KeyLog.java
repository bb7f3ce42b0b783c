package io.aplomb.balancer.tls;

import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Routes the secrets that BoringSSL reports to their connections ({@code tune.ssl.keylog}). */
final class KeyLog {

    /** Connections with a handshake in progress, by native engine address. */
    private final Map<Long, TlsSessionFacts> handshakes = new ConcurrentHashMap<>();

    void register(long engine, SslHandler handler, TlsSessionFacts facts) {
        handshakes.put(engine, facts);
        handler.handshakeFuture().addListener(_ -> handshakes.remove(engine, facts));
    }

    /** Handles a key log line, which consists of a label, the client random and the secret. */
    void handle(byte[] line, long engine) {
        TlsSessionFacts facts = handshakes.get(engine);
        String[] fields = new String(line, StandardCharsets.US_ASCII).split(" ", -1);
        if (facts != null) {
            facts.keepSecret(fields[0], fields[fields.length - 1]);
        }
    }
}
