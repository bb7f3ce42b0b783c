package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.model.CertificateSearch.Extra;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a certificate with the key, chain and OCSP response that the {@code global} settings
 * associate with it. Thread-safe.
 */
final class CertificateLoader {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateLoader.class);

    private final CertificateSearch search;

    /** The chains from {@code issuers-chain-path}, loaded on first use. */
    private @Nullable List<List<X509Certificate>> chains;

    CertificateLoader(CertificateSearch search) {
        this.search = search;
    }

    CertificateSearch search() {
        return search;
    }

    /**
     * Loads a certificate file.
     *
     * @param previous its previous contents, whose OCSP response is kept if the new one is unusable
     */
    PemBundle load(String file, PemBundle previous) throws IOException, GeneralSecurityException {
        PemBundle bundle = completed(CertificateFiles.withKey(Path.of(file), search).checked(file));
        Path responseFile = companion(file, Extra.OCSP);
        if (responseFile == null) {
            return bundle;
        }
        Stapling stapling = Stapling.NONE.withResponse(null);
        Path issuerFile = companion(file, Extra.ISSUER);
        if (issuerFile != null) {
            stapling =
                    stapling.withIssuer(
                            TlsFileReader.authorities(issuerFile.toString())
                                    .certificates()
                                    .getFirst());
        }
        try {
            byte[] der = StartupFiles.bytes(responseFile);
            Stapling filled =
                    der.length == 0
                            ? stapling
                            : stapling.withResponse(OcspResponse.parse(der, Instant.now()));
            filled.check(bundle.certificates());
            return bundle.with(filled);
        } catch (GeneralSecurityException unusable) {
            LOG.warn("{} is not stapled: {}", responseFile, unusable.getMessage());
            return bundle.with(
                    previous.certificates().equals(bundle.certificates())
                            ? stapling.withResponse(previous.stapling().response())
                            : stapling);
        }
    }

    /** Adds the issuer's chain to a certificate that has none. */
    PemBundle completed(PemBundle bundle) throws IOException, GeneralSecurityException {
        if (bundle.certificates().size() == 1) {
            X509Certificate leaf = bundle.certificates().getFirst();
            for (List<X509Certificate> chain : chains()) {
                if (!chain.isEmpty()
                        && !chain.contains(leaf)
                        && ChainVerifier.isNamedBy(chain.getFirst(), leaf)) {
                    return bundle.withChain(
                            Stream.concat(Stream.of(leaf), chain.stream()).toList());
                }
            }
        }
        return bundle;
    }

    private synchronized List<List<X509Certificate>> chains()
            throws IOException, GeneralSecurityException {
        if (chains == null) {
            List<List<X509Certificate>> read = new ArrayList<>();
            for (String directory : search.issuerDirectories()) {
                for (CertificateList.Entry entry :
                        CertificateFiles.directory(directory).entries()) {
                    read.add(CertificateFiles.read(Path.of(entry.file())).certificates());
                }
            }
            chains = read;
        }
        return chains;
    }

    private @Nullable Path companion(String file, Extra extra) {
        Path path = Path.of(search.companion(file, extra));
        return search.extras().contains(extra) && StartupFiles.exists(path) ? path : null;
    }
}
