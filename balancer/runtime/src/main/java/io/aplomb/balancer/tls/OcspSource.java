package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.NginxSettings;
import io.aplomb.base.Check;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.AccessDescription;
import org.bouncycastle.asn1.x509.AuthorityInformationAccess;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.ocsp.BasicOCSPResp;
import org.bouncycastle.cert.ocsp.CertificateID;
import org.bouncycastle.cert.ocsp.OCSPException;
import org.bouncycastle.cert.ocsp.OCSPReqBuilder;
import org.bouncycastle.cert.ocsp.RevokedStatus;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;

/**
 * The origin of the OCSP responses for one certificate under nginx's {@code ssl_stapling}: a file,
 * or a responder (RFC 6960 appendix A.1). Immutable.
 *
 * @param trusted the certificates of {@code ssl_trusted_certificate}
 */
record OcspSource(NginxSettings.Stapling settings, List<X509Certificate> trusted) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** A response with its signer's certificate has a few kilobytes. */
    private static final int MAX_RESPONSE_BYTES = 64 << 10;

    /** Reads the files that the settings name. */
    static OcspSource of(NginxSettings.Stapling settings)
            throws IOException, GeneralSecurityException {
        if (settings.responseFile() != null) {
            StartupFiles.bytes(Path.of(settings.responseFile()));
        }
        return new OcspSource(
                settings,
                settings.trustedFile() == null
                        ? List.of()
                        : TlsFileReader.authorities(settings.trustedFile()).certificates());
    }

    /** Returns nginx's message for a chain that cannot be stapled. */
    Optional<String> obstacle(List<X509Certificate> chain) {
        if (settings.responseFile() != null) {
            return Optional.empty();
        }
        if (issuer(chain).isEmpty()) {
            return Optional.of("issuer certificate not found for certificate");
        }
        String url = responder(chain.getFirst()).orElse(null);
        if (url == null) {
            return Optional.of("no OCSP responder URL in the certificate");
        }
        return url.regionMatches(true, 0, "http://", 0, "http://".length())
                ? Optional.empty()
                : Optional.of(
                        "invalid URL prefix in OCSP responder \"" + url + "\" in the certificate");
    }

    /**
     * Gets the response for a chain that has no {@link #obstacle}. May block for a minute.
     *
     * @throws GeneralSecurityException if the response must not be stapled
     */
    Stapling fetch(List<X509Certificate> chain, Instant now)
            throws IOException, GeneralSecurityException, InterruptedException {
        if (settings.responseFile() != null) {
            return Stapling.NONE.withResponse(
                    OcspResponse.parse(StartupFiles.bytes(Path.of(settings.responseFile())), now));
        }
        X509Certificate issuer = issuer(chain).orElseThrow();
        Stapling empty = new Stapling(true, issuer, null);
        OcspResponse response =
                OcspResponse.parse(
                        ask(
                                responder(chain.getFirst()).orElseThrow(),
                                Check.present(empty.id(chain), "certificate id")),
                        now);
        Stapling filled = empty.withResponse(response);
        filled.check(chain);
        BasicOCSPResp basic = response.basic();
        if (basic.getResponses()[0].getCertStatus() instanceof RevokedStatus) {
            throw new GeneralSecurityException(
                    "certificate status \"revoked\" in the OCSP response");
        }
        if (settings.verifies()) {
            verify(basic, issuer, now);
        }
        return filled;
    }

    private Optional<X509Certificate> issuer(List<X509Certificate> chain) {
        return Stream.concat(chain.stream().skip(1), trusted.stream())
                .filter(each -> ChainVerifier.isNamedBy(each, chain.getFirst()))
                .findFirst();
    }

    private Optional<String> responder(X509Certificate certificate) {
        byte[] extension = certificate.getExtensionValue(Extension.authorityInfoAccess.getId());
        if (settings.responder() != null || extension == null) {
            return Optional.ofNullable(settings.responder());
        }
        try {
            return Stream.of(
                            AuthorityInformationAccess.getInstance(
                                            ASN1OctetString.getInstance(extension).getOctets())
                                    .getAccessDescriptions())
                    .filter(each -> each.getAccessMethod().equals(AccessDescription.id_ad_ocsp))
                    .map(each -> each.getAccessLocation().getName().toString())
                    .findFirst();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static byte[] ask(String url, CertificateID id)
            throws IOException, InterruptedException {
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(url))
                            .header("Content-Type", "application/ocsp-request")
                            .POST(
                                    HttpRequest.BodyPublishers.ofByteArray(
                                            new OCSPReqBuilder()
                                                    .addRequest(id)
                                                    .build()
                                                    .getEncoded()))
                            .build();
            return client.sendAsync(
                            request,
                            BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES))
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .body();
        } catch (OCSPException
                | ExecutionException
                | TimeoutException
                | IllegalArgumentException failed) {
            throw new IOException("no response from " + url + ": " + failed, failed);
        } finally {
            client.shutdownNow();
        }
    }

    /** Checks that the issuer or its delegate has signed (RFC 6960 section 4.2.2.2). */
    private static void verify(BasicOCSPResp response, X509Certificate issuer, Instant now)
            throws GeneralSecurityException {
        JcaContentVerifierProviderBuilder verifiers = new JcaContentVerifierProviderBuilder();
        try {
            X509Certificate signer = issuer;
            for (X509CertificateHolder each : response.getCerts()) {
                X509Certificate candidate = new JcaX509CertificateConverter().getCertificate(each);
                List<String> purposes = candidate.getExtendedKeyUsage();
                if (purposes != null
                        && purposes.contains(KeyPurposeId.id_kp_OCSPSigning.getId())
                        && !candidate.equals(issuer)) {
                    candidate.verify(issuer.getPublicKey());
                    candidate.checkValidity(Date.from(now));
                    signer = candidate;
                }
            }
            if (!response.isSignatureValid(verifiers.build(signer.getPublicKey()))) {
                throw new GeneralSecurityException("the signature of the OCSP response is invalid");
            }
        } catch (OCSPException | OperatorCreationException failed) {
            throw new GeneralSecurityException(
                    "cannot verify the OCSP response: " + failed, failed);
        }
    }
}
