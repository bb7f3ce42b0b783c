package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.pattern.PatternSet;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * An {@code acme} section: who gives certificates out, and how they are asked for (RFC 8555;
 * HAProxy 3.2's manual, "ACME").
 *
 * @param directory where the authority says what it offers
 * @param client how the directory is reached
 * @param accountKey file of the account's key, which is made when it is not there
 * @param contact an address for mail, null for none
 * @param keys what keys the certificates have
 * @param tokens {@code map}: each token with the account's thumbprint, as long as the authority may
 *     ask for it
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

    /** How a name is proved to be ours. */
    public enum Challenge {
        /** A token on port 80 (RFC 8555 section 8.3). */
        HTTP_01,
        /** A certificate on port 443 (RFC 8737). */
        TLS_ALPN_01
    }

    /** The kind of a key. */
    public sealed interface KeyKind {

        /** {@code keytype RSA}. */
        record Rsa(int bits) implements KeyKind {}

        /**
         * {@code keytype ECDSA}.
         *
         * @param curve as NIST calls it, such as P-384
         */
        record Ecdsa(String curve) implements KeyKind {}
    }
}
