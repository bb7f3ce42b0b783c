package io.aplomb.balancer.expr.facts;

import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** TLS of one connection. */
public interface TlsFacts {

    /** Server name the client sent, null when none. */
    @Nullable String serverName();

    /** Protocol in OpenSSL's words: TLSv1.2, TLSv1.3. */
    String protocol();

    /** Cipher suite in OpenSSL's words: TLS_AES_256_GCM_SHA384, ECDHE-RSA-AES128-GCM-SHA256. */
    String cipher();

    /** Bits of the cipher's algorithm key, -1 when unknown. */
    int algorithmKeyBits();

    /** Bits of the key in use, -1 when unknown. */
    int usedKeyBits();

    /** ALPN chosen, null when none. */
    @Nullable String alpn();

    /** The protocol agreed on by NPN, which ended with TLS 1.2; null for none. */
    default @Nullable String npn() {
        return null;
    }

    /** Session id, null when none. */
    byte @Nullable [] sessionId();

    /** Whether the session was resumed. */
    boolean resumed();

    /** Whether the request travels in early data. */
    boolean earlyData();

    /** Whether the handshake is over. */
    boolean handshakeDone();

    /** OpenSSL's error of the last failed operation, 0 when none. */
    long error();

    /** That error in OpenSSL's words, null when none. */
    @Nullable String errorText();

    /** The group of the key exchange, null when unknown. */
    @Nullable String curve();

    /** What was kept of the client's hello, null when nothing. */
    @Nullable ClientOffer offer();

    /** A secret of TLS 1.3 in hexadecimal, by its label in a key log file; null when not kept. */
    @Nullable String secret(String label);

    /** The certificates that the peer sent, its own first. */
    List<X509Certificate> peerChain();

    /** Where verification of the client's chain ended, null when there was none. */
    @Nullable X509Certificate rootCertificate();

    /** Our certificate on this connection. */
    @Nullable X509Certificate localCertificate();

    /** The peer's certificate; null when it presented none. */
    @Nullable X509Certificate peerCertificate();

    /** Whether the peer presented a certificate in this very connection (not in a resumed one). */
    boolean peerCertificateInHandshake();

    /** OpenSSL's verify result of the peer's certificate: 0 is good. */
    int verifyResult();

    /** First verify error of the leaf, 0 when none. */
    int leafError();

    /** First verify error above the leaf, 0 when none. */
    int caError();

    /** Depth of that error, 0 when none. */
    int caErrorDepth();

    /** Client random of the handshake, null when not kept. */
    byte @Nullable [] clientRandom();

    /** Server random of the handshake, null when not kept. */
    byte @Nullable [] serverRandom();

    /** Master secret, null when not kept. */
    byte @Nullable [] masterSecret();

    /** TLS unique channel binding (RFC 5929), null when unknown. */
    byte @Nullable [] channelBinding();

    /** Whether the handshake chose HTTP/2, by ALPN or NPN. */
    default boolean agreedOnHttp2() {
        return "h2".equals(alpn()) || "h2".equals(npn());
    }
}
