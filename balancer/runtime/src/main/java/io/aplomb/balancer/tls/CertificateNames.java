package io.aplomb.balancer.tls;

import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Extracts and matches the names of a certificate in lower case (RFC 6125 section 6.4). */
final class CertificateNames {

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private CertificateNames() {}

    /** Returns the DNS alternative names and the common name, since HAProxy uses both. */
    static List<String> hosts(X509Certificate certificate) {
        return Stream.concat(
                        alternatives(certificate, DNS_NAME),
                        DistinguishedNames.commonName(certificate.getSubjectX500Principal())
                                .stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    /** Returns the wildcard that covers a name, or the name itself if it has a single label. */
    static String wildcardOf(String host) {
        int dot = host.indexOf('.');
        return dot <= 0 ? host : "*" + host.substring(dot);
    }

    /**
     * Returns whether the certificate is valid for the given host name or address. The common name
     * counts only if there is no DNS name (RFC 6125 section 6.4.4; RFC 9525 drops it altogether).
     */
    static boolean covers(X509Certificate certificate, String name) {
        List<String> names =
                alternatives(certificate, DNS_NAME)
                        .map(each -> each.toLowerCase(Locale.ROOT))
                        .toList();
        return matches(certificate, names.isEmpty() ? hosts(certificate) : names, name);
    }

    /** Like {@link #covers}, but the common name always counts, as in HAProxy. */
    static boolean coversWithCommonName(X509Certificate certificate, String name) {
        return matches(certificate, hosts(certificate), name);
    }

    private static boolean matches(X509Certificate certificate, List<String> names, String name) {
        String host = name.toLowerCase(Locale.ROOT);
        if (names.contains(host)) {
            return true;
        }
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            return alternatives(certificate, IP_ADDRESS)
                    .map(NetUtil::createByteArrayFromIpAddressString)
                    .anyMatch(each -> Arrays.equals(each, address));
        }
        // A wildcard must not cover a whole top-level domain.
        return host.indexOf('.') != host.lastIndexOf('.') && names.contains(wildcardOf(host));
    }

    private static Stream<String> alternatives(X509Certificate certificate, int type) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.getFirst().equals(type))
                    .map(name -> String.valueOf(name.get(1)));
        } catch (CertificateParsingException malformed) {
            return Stream.empty();
        }
    }
}
