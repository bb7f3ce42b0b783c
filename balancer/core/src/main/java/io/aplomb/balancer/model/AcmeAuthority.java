package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.pattern.PatternSet;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * An {@code acme} section: a certificate authority and the settings for requesting certificates
 * from it (RFC 8555; HAProxy 3.2 manual, "ACME").
 *
 * @param directory the URL of the authority's ACME directory
 * @param client the HTTP client settings for reaching it
 * @param accountKey the account key file, which is created if missing
 * @param contact an email address, or null
 * @param keys the key type of the certificates
 * @param tokens {@code map}: the tokens of pending challenges, each mapped to the account's
 *     thumbprint
 */
public record AcmeAuthority(
        String name,
        URI directory,
        HttpClientSettings client,
        String accountKey,
        @Nullable String contact,
        KeyKind keys,
        Challenge challenge,
        PatternSet tokens) {

    /** Method of proving control of a domain. */
    public enum Challenge {
        /** A token on port 80 (RFC 8555 section 8.3). */
        HTTP_01,
        /** A certificate on port 443 (RFC 8737). */
        TLS_ALPN_01
    }

    /** Key algorithm and its parameters. */
    public sealed interface KeyKind {

        /** {@code keytype RSA}. */
        record Rsa(int bits) implements KeyKind {}

        /**
         * {@code keytype ECDSA}.
         *
         * @param curve the NIST name, such as P-384
         */
        record Ecdsa(String curve) implements KeyKind {}
    }
}
