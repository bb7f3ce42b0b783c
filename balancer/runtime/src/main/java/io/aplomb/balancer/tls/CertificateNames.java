package io.aplomb.balancer.tls;

import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The names that a certificate is for (RFC 6125 section 6.4), in lower case. */
final class CertificateNames {

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private CertificateNames() {}

    /** The alternative names and the common name; HAProxy takes both. */
    static List<String> hosts(X509Certificate certificate) {
        return Stream.concat(
                        alternatives(certificate, DNS_NAME),
                        DistinguishedNames.commonName(certificate.getSubjectX500Principal())
                                .stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    /** The wildcard that covers a name; the name itself when it has one label. */
    static String wildcardOf(String host) {
        int dot = host.indexOf('.');
        return dot <= 0 ? host : "*" + host.substring(dot);
    }

    /** Whether a server that shows it is the one with this name or address. */
    static boolean covers(X509Certificate certificate, String name) {
        String host = name.toLowerCase(Locale.ROOT);
        List<String> own = hosts(certificate);
        if (own.contains(host)) {
            return true;
        }
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            return alternatives(certificate, IP_ADDRESS)
                    .map(NetUtil::createByteArrayFromIpAddressString)
                    .anyMatch(each -> Arrays.equals(each, address));
        }
        // No wildcard covers a whole top-level domain.
        return host.indexOf('.') != host.lastIndexOf('.') && own.contains(wildcardOf(host));
    }

    private static Stream<String> alternatives(X509Certificate certificate, int type) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.getFirst().equals(type))
                    .map(name -> String.valueOf(name.get(1)));
        } catch (CertificateParsingException damaged) {
            return Stream.empty();
        }
    }
}
