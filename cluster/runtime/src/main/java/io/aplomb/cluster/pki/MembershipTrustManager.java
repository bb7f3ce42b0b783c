package io.aplomb.cluster.pki;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trust manager that accepts unexpired certificates signed by the cluster CA whose node is
 * currently a member. Removing a node from the membership locks it out, so no revocation list is
 * needed. Host names are not checked. Thread-safe if the predicate is.
 */
final class MembershipTrustManager extends X509ExtendedTrustManager {

    private static final String SERVER_USE = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_USE = "1.3.6.1.5.5.7.3.2";

    private final Set<X509Certificate> authorities;
    private final Predicate<NodeSubject> members;
    private final InstantSource clock;

    MembershipTrustManager(
            Set<X509Certificate> authorities, Predicate<NodeSubject> members, InstantSource clock) {
        this.authorities = authorities;
        this.members = members;
        this.clock = clock;
    }

    private void check(X509Certificate[] chain, String use) throws CertificateException {
        if (chain.length == 0) {
            throw new CertificateException("no certificate");
        }
        X509Certificate leaf = chain[0];
        try {
            PKIXParameters parameters =
                    new PKIXParameters(
                            authorities.stream()
                                    .map(each -> new TrustAnchor(each, null))
                                    .collect(Collectors.toSet()));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(clock.instant()));
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509").generateCertPath(List.of(leaf)),
                            parameters);
        } catch (CertPathValidatorException refused) {
            throw new CertificateException(refused.getMessage(), refused);
        } catch (GeneralSecurityException failure) {
            throw new CertificateException("cannot check a certificate", failure);
        }
        List<String> uses = leaf.getExtendedKeyUsage();
        if (uses == null || !uses.contains(use)) {
            throw new CertificateException("the certificate is not valid for this use");
        }
        NodeSubject subject = NodeSubject.of(leaf);
        if (!members.test(subject)) {
            throw new CertificateException(
                    "node " + subject.node() + " (" + subject.id() + ") is not a member");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        check(chain, CLIENT_USE);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain, CLIENT_USE);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, CLIENT_USE);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        check(chain, SERVER_USE);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain, SERVER_USE);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, SERVER_USE);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.toArray(X509Certificate[]::new);
    }
}
