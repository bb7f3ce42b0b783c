package io.aplomb.cluster.store;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * How the nodes know each other: TLS 1.3, both sides with a certificate that the cluster's own
 * authority has signed.
 *
 * @param current the certificate for the key, asked for at each handshake: a renewed one is shown
 *     from the next connection on
 * @param trusted whose certificates are believed; asked at each handshake. It must believe members
 *     that this node does not know yet: from them it hears that they are
 */
public record StoreTls(
        PrivateKey key,
        Supplier<X509Certificate> current,
        X509Certificate authority,
        X509ExtendedTrustManager trusted) {}
