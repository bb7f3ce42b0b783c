package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code server ... ssl} settings.
 *
 * @param verify whether the server's certificate must be signed by {@code caFile}
 * @param verifyHost the name that the certificate must match if no SNI is sent
 * @param maxDepth {@code verify-depth}: the maximum number of intermediate certificates
 * @param strictNames {@code verify-strict-names}: whether the common name is ignored in a
 *     certificate that has DNS names
 */
public record TlsClient(
        boolean verify,
        @Nullable String caFile,
        @Nullable String crlFile,
        @Nullable String verifyHost,
        @Nullable String certificate,
        @Nullable SampleExpression sni,
        List<String> alpn,
        List<String> npn,
        @Nullable String ciphers,
        @Nullable String cipherSuites,
        @Nullable String curves,
        @Nullable String minVersion,
        @Nullable String maxVersion,
        boolean noReuse,
        boolean noTickets,
        int maxDepth,
        boolean strictNames) {

    public TlsClient {
        alpn = List.copyOf(alpn);
        npn = List.copyOf(npn);
    }

    /** Returns the parameters that may be negotiated. */
    public TlsServer.Negotiation negotiation() {
        return new TlsServer.Negotiation(
                ciphers, cipherSuites, curves, minVersion, maxVersion, alpn, npn);
    }

    /** Returns a copy whose non-empty ALPN and NPN lists contain only this protocol. */
    public TlsClient offering(Server.Protocol protocol) {
        List<String> only = List.of(protocol == Server.Protocol.HTTP_2 ? "h2" : "http/1.1");
        return new TlsClient(
                verify,
                caFile,
                crlFile,
                verifyHost,
                certificate,
                sni,
                alpn.isEmpty() ? alpn : only,
                npn.isEmpty() ? npn : only,
                ciphers,
                cipherSuites,
                curves,
                minVersion,
                maxVersion,
                noReuse,
                noTickets,
                maxDepth,
                strictNames);
    }
}
