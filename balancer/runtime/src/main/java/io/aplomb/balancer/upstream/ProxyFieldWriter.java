package io.aplomb.balancer.upstream;

import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.balancer.expr.fetch.ProxyFields;
import io.aplomb.balancer.expr.fetch.SignatureNames;
import io.aplomb.balancer.model.SendProxy;
import io.aplomb.balancer.model.SendProxy.Detail;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.tls.DistinguishedNames;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.DSAKey;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writer for the TLVs of a PROXY protocol version 2 header, in HAProxy's order (proxy-protocol.txt,
 * section 2.2).
 */
final class ProxyFieldWriter {

    private static final int CLIENT_SSL = 0x01;
    private static final int CLIENT_CERT_CONN = 0x02;
    private static final int CLIENT_CERT_SESS = 0x04;

    private final ByteBuf out;
    private final Stream stream;
    private int checksumAt = -1;

    ProxyFieldWriter(ByteBuf out, Stream stream) {
        this.out = out;
        this.stream = stream;
    }

    void write(SendProxy config) {
        Set<Detail> details = config.details();
        TlsFacts tls = stream.client().tls();
        if (details.contains(Detail.CRC32C)) {
            out.writeByte(ProxyFields.CRC32C).writeShort(Integer.BYTES);
            checksumAt = out.writerIndex();
            out.writeInt(0);
        }
        field(ProxyFields.ALPN, tls == null ? null : tls.alpn());
        if (details.contains(Detail.AUTHORITY)) {
            String received = stream.client().proxyField(ProxyFields.AUTHORITY);
            field(
                    ProxyFields.AUTHORITY,
                    received != null ? received : tls == null ? null : tls.serverName());
        }
        if (details.contains(Detail.UNIQUE_ID)) {
            field(ProxyFields.UNIQUE_ID, Objects.requireNonNullElse(stream.uniqueId(), ""));
        }
        if (details.contains(Detail.SSL)) {
            tls(tls, details);
        }
        for (SendProxy.Field field : config.fields()) {
            StringBuilder value = new StringBuilder();
            field.value().render(stream, value);
            field(field.type(), value.toString());
        }
    }

    /** Fills in the checksum once the header is complete. */
    void finish(int start) {
        if (checksumAt >= 0) {
            CRC32C checksum = new CRC32C();
            checksum.update(out.nioBuffer(start, out.writerIndex() - start));
            out.setInt(checksumAt, (int) checksum.getValue());
        }
    }

    private void tls(@Nullable TlsFacts tls, Set<Detail> details) {
        out.writeByte(ProxyFields.SSL);
        int lengthAt = out.writerIndex();
        out.writeShort(0);
        X509Certificate certificate = tls == null ? null : tls.peerCertificate();
        int client = tls == null ? 0 : CLIENT_SSL;
        if (tls != null && certificate != null) {
            client |= CLIENT_CERT_SESS | (tls.peerCertificateInHandshake() ? CLIENT_CERT_CONN : 0);
        }
        out.writeByte(client);
        out.writeInt(tls == null || certificate == null ? 0 : tls.verifyResult());
        if (tls != null) {
            field(ProxyFields.SSL_VERSION, tls.protocol());
            if (details.contains(Detail.CERT_CN) && certificate != null) {
                field(
                        ProxyFields.SSL_CN,
                        DistinguishedNames.commonName(certificate.getSubjectX500Principal())
                                .orElse(null));
            }
            ownCertificate(tls.localCertificate(), details);
            if (details.contains(Detail.SSL_CIPHER)) {
                field(ProxyFields.SSL_CIPHER, tls.cipher());
            }
        }
        out.setShort(lengthAt, out.writerIndex() - lengthAt - Short.BYTES);
    }

    private void ownCertificate(@Nullable X509Certificate own, Set<Detail> details) {
        if (own != null && details.contains(Detail.CERT_KEY)) {
            field(ProxyFields.SSL_KEY_ALG, key(own.getPublicKey()));
        }
        if (own != null && details.contains(Detail.CERT_SIG)) {
            field(ProxyFields.SSL_SIG_ALG, SignatureNames.openSsl(own));
        }
    }

    private static @Nullable String key(PublicKey key) {
        return switch (key) {
            case RSAKey rsa -> "RSA" + rsa.getModulus().bitLength();
            case ECKey ec -> "EC" + ec.getParams().getCurve().getField().getFieldSize();
            case DSAKey dsa -> "DSA" + dsa.getParams().getP().bitLength();
            default -> null;
        };
    }

    /** Writes a TLV, unless the value is null. */
    private void field(int type, @Nullable String value) {
        if (value != null) {
            out.writeByte(type).writeShort(value.length());
            out.writeCharSequence(value, StandardCharsets.ISO_8859_1);
        }
    }
}
