package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.model.TlsServer;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * Diagnostic summary of a configured certificate, for finding problems before clients do.
 *
 * @param file the certificate file
 * @param error the reason why it is unusable; empty if it is usable
 * @param fromMs start of its validity in milliseconds since the epoch
 * @param untilMs expiry time in milliseconds since the epoch
 * @param names the DNS names and addresses that it covers
 * @param chainComplete false if the chain refers to an issuer that is neither in the file nor in
 *     the system trust store
 * @param keyMatches whether the private key matches the certificate
 */
public record CertificateReview(
        String file,
        String error,
        long fromMs,
        long untilMs,
        List<String> names,
        boolean chainComplete,
        boolean keyMatches) {

    /**
     * The Authority Information Access extension, which locates the issuer's certificate (RFC 5280
     * section 4.2.2.1).
     */
    private static final String AUTHORITY_ACCESS = "1.3.6.1.5.5.7.1.1";

    /** The object identifier {@code id-ad-caIssuers} in DER. */
    private static final byte[] ISSUERS = {0x2B, 0x06, 0x01, 0x05, 0x05, 0x07, 0x30, 0x02};

    private static final int NAME = 2;
    private static final int ADDRESS = 7;

    /** Copies the list of names. */
    public CertificateReview {
        names = List.copyOf(names);
    }

    /** Reviews all certificates of a listener, reading them as the proxy does. */
    public static List<CertificateReview> of(TlsServer settings, CertificateSearch search) {
        List<CertificateReview> reviews = new ArrayList<>();
        for (TlsServer.Source source : settings.sources()) {
            String path = source.path();
            try {
                List<CertificateFiles.Identity> found =
                        source.isList()
                                ? CertificateFiles.fromList(path, search)
                                : CertificateFiles.identities(path, search);
                found.forEach(each -> reviews.add(of(each)));
            } catch (IOException | GeneralSecurityException failed) {
                reviews.add(unusable(path, failed));
            }
        }
        return reviews;
    }

    private static CertificateReview unusable(String file, Exception failed) {
        String reason = failed instanceof IOException ? failed.toString() : failed.getMessage();
        return new CertificateReview(file, String.valueOf(reason), 0, 0, List.of(), true, true);
    }

    private static CertificateReview of(CertificateFiles.Identity identity) {
        List<X509Certificate> chain = identity.bundle().certificates();
        X509Certificate leaf = chain.getFirst();
        PrivateKey key = identity.bundle().key();
        try {
            return new CertificateReview(
                    identity.file().toString(),
                    "",
                    leaf.getNotBefore().toInstant().toEpochMilli(),
                    leaf.getNotAfter().toInstant().toEpochMilli(),
                    names(leaf),
                    isChainComplete(chain.getLast()),
                    key != null && KeyMatch.matches(key, leaf));
        } catch (GeneralSecurityException failed) {
            return unusable(identity.file().toString(), failed);
        }
    }

    private static List<String> names(X509Certificate certificate)
            throws CertificateParsingException {
        Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
        List<String> names = new ArrayList<>();
        for (List<?> each : alternatives == null ? List.<List<?>>of() : alternatives) {
            if (each.getFirst().equals(NAME) || each.getFirst().equals(ADDRESS)) {
                names.add(String.valueOf(each.get(1)));
            }
        }
        return names;
    }

    private static boolean isChainComplete(X509Certificate last) throws GeneralSecurityException {
        X500Principal issuer = last.getIssuerX500Principal();
        byte[] access = last.getExtensionValue(AUTHORITY_ACCESS);
        return issuer.equals(last.getSubjectX500Principal())
                || access == null
                || !contains(access, ISSUERS)
                || knownAuthorities().contains(issuer);
    }

    private static boolean contains(byte[] bytes, byte[] part) {
        for (int at = 0; at + part.length <= bytes.length; at++) {
            if (Arrays.equals(bytes, at, at + part.length, part, 0, part.length)) {
                return true;
            }
        }
        return false;
    }

    private static Set<X500Principal> knownAuthorities() throws GeneralSecurityException {
        return TrustedAuthorities.systemDefaults().stream()
                .map(X509Certificate::getSubjectX500Principal)
                .collect(Collectors.toSet());
    }
}
