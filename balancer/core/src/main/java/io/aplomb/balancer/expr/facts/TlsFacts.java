package io.aplomb.balancer.expr.facts;

import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** TLS properties of one connection. */
public interface TlsFacts {

    /** Returns the server name (SNI) that the client sent, or null. */
    @Nullable String serverName();

    /** Returns OpenSSL's name for the protocol, such as TLSv1.3. */
    String protocol();

    /** Returns OpenSSL's name for the cipher suite, such as ECDHE-RSA-AES128-GCM-SHA256. */
    String cipher();

    /** Returns the key size of the cipher algorithm in bits, or -1 if unknown. */
    int algorithmKeyBits();

    /** Returns the size of the key in use in bits, or -1 if unknown. */
    int usedKeyBits();

    /** Returns the protocol negotiated by ALPN, or null. */
    @Nullable String alpn();

    /** Returns the protocol negotiated by NPN, or null. NPN does not exist after TLS 1.2. */
    default @Nullable String npn() {
        return null;
    }

    /** Returns the session id, or null if none. */
    byte @Nullable [] sessionId();

    /** Returns whether the session was resumed. */
    boolean resumed();

    /** Returns whether the request arrived as early data. */
    boolean earlyData();

    /** Returns whether the handshake is complete. */
    boolean handshakeDone();

    /** Returns the OpenSSL error code of the last failed operation, or 0. */
    long error();

    /** Returns OpenSSL's message for that error, or null. */
    @Nullable String errorText();

    /** Returns the key exchange group, or null if unknown. */
    @Nullable String curve();

    /** Returns the captured parts of the ClientHello, or null if nothing was captured. */
    @Nullable ClientHelloFields offer();

    /**
     * Returns the TLS 1.3 secret with this key log label, in hexadecimal, or null if it was not
     * retained.
     */
    @Nullable String secret(String label);

    /** Returns the certificates that the peer sent, leaf first. */
    List<X509Certificate> peerChain();

    /**
     * Returns the certificate at which verification of the client's chain ended, or null if there
     * was no verification.
     */
    @Nullable X509Certificate rootCertificate();

    /** Returns the local certificate of this connection. */
    @Nullable X509Certificate localCertificate();

    /** Returns the peer's certificate, or null if it presented none. */
    @Nullable X509Certificate peerCertificate();

    /**
     * Returns whether the peer presented a certificate in this connection's handshake, rather than
     * in the session that it resumed.
     */
    boolean peerCertificateInHandshake();

    /** Returns OpenSSL's verification result for the peer's certificate, where 0 is success. */
    int verifyResult();

    /** Returns the first verification error of the leaf certificate, or 0. */
    int leafError();

    /** Returns the first verification error above the leaf, or 0. */
    int caError();

    /** Returns the depth of that error, or 0. */
    int caErrorDepth();

    /** Returns the client random, or null if it was not retained. */
    byte @Nullable [] clientRandom();

    /** Returns the server random, or null if it was not retained. */
    byte @Nullable [] serverRandom();

    /** Returns the master secret, or null if it was not retained. */
    byte @Nullable [] masterSecret();

    /** Returns the tls-unique channel binding (RFC 5929), or null if unknown. */
    byte @Nullable [] channelBinding();

    /** Returns whether ALPN or NPN negotiated HTTP/2. */
    default boolean agreedOnHttp2() {
        return "h2".equals(alpn()) || "h2".equals(npn());
    }
}
