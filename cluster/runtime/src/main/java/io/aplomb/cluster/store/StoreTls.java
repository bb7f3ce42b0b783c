package io.aplomb.cluster.store;

import io.aplomb.cluster.pki.NodeSubject;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * TLS settings of the store: TLS 1.3 with mutual authentication by certificates that the cluster CA
 * has signed.
 *
 * @param current supplies the key's certificate at each handshake, so that a renewed one is used
 *     from the next connection on
 * @param trusted consulted at each handshake; it must accept members that this node does not know
 *     yet, because they are its source for the new membership
 * @param authorized consulted for each request, with the subject of the peer's certificate
 */
public record StoreTls(
        PrivateKey key,
        Supplier<X509Certificate> current,
        X509Certificate authority,
        X509ExtendedTrustManager trusted,
        Predicate<NodeSubject> authorized) {}
