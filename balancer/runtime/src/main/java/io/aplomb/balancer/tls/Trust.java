package io.aplomb.balancer.tls;

import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The trust material against which peer certificates are verified.
 *
 * @param advertised the authorities advertised to clients
 * @param checksRevocation whether a {@code crl-file} is set, in which case every authority in a
 *     chain needs a CRL
 */
record Trust(
        List<X509Certificate> authorities,
        List<X509Certificate> advertised,
        List<X509CRL> revocations,
        boolean checksRevocation) {

    static final Trust NONE = new Trust(List.of(), List.of(), List.of(), false);
}
