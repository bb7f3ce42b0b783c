package io.aplomb.balancer.expr;

import io.aplomb.balancer.expr.facts.ClientHelloFields;
import io.aplomb.balancer.expr.facts.TlsFacts;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fake TLS 1.3 session with the given certificates. */
public record FakeTls(
        @Nullable String serverName,
        @Nullable X509Certificate localCertificate,
        @Nullable X509Certificate peerCertificate)
        implements TlsFacts {

    @Override
    public String protocol() {
        return "TLSv1.3";
    }

    @Override
    public String cipher() {
        return "TLS_AES_256_GCM_SHA384";
    }

    @Override
    public int algorithmKeyBits() {
        return 256;
    }

    @Override
    public int usedKeyBits() {
        return 256;
    }

    @Override
    public String alpn() {
        return "http/1.1";
    }

    @Override
    public byte @Nullable [] sessionId() {
        return null;
    }

    @Override
    public boolean resumed() {
        return false;
    }

    @Override
    public boolean earlyData() {
        return false;
    }

    @Override
    public boolean handshakeDone() {
        return true;
    }

    @Override
    public long error() {
        return 0;
    }

    @Override
    public boolean peerCertificateInHandshake() {
        return peerCertificate != null;
    }

    @Override
    public int verifyResult() {
        return 0;
    }

    @Override
    public int caError() {
        return 0;
    }

    @Override
    public int caErrorDepth() {
        return 0;
    }

    @Override
    public byte @Nullable [] clientRandom() {
        return null;
    }

    @Override
    public byte @Nullable [] serverRandom() {
        return null;
    }

    @Override
    public byte @Nullable [] masterSecret() {
        return null;
    }

    @Override
    public byte @Nullable [] channelBinding() {
        return null;
    }

    @Override
    public @Nullable String errorText() {
        return null;
    }

    @Override
    public @Nullable String curve() {
        return null;
    }

    @Override
    public @Nullable ClientHelloFields offer() {
        return null;
    }

    @Override
    public @Nullable String secret(String label) {
        return null;
    }

    @Override
    public List<X509Certificate> peerChain() {
        return List.of();
    }

    @Override
    public @Nullable X509Certificate rootCertificate() {
        return null;
    }

    @Override
    public int leafError() {
        return verifyResult();
    }
}
