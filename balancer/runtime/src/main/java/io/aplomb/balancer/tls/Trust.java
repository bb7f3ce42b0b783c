package io.aplomb.balancer.tls;

import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * What the certificates of peers are verified against.
 *
 * @param named those of the authorities that clients are told of
 * @param checksRevocation whether there is a {@code crl-file}: each authority of a chain then needs
 *     a list
 */
record Trust(
        List<X509Certificate> authorities,
        List<X509Certificate> named,
        List<X509CRL> revocations,
        boolean checksRevocation) {

    static final Trust NONE = new Trust(List.of(), List.of(), List.of(), false);
}
