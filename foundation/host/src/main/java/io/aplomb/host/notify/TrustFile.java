package io.aplomb.host.notify;

import io.aplomb.host.file.NamedFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Loads the CA certificates against which a receiver's certificate is verified. */
final class TrustFile {
    private static final String OPTION = "ca-file";

    /** The files in which Debian's and Red Hat's families collect the trusted authorities. */
    private static final List<Path> SYSTEM_BUNDLES =
            List.of(
                    Path.of("/etc/ssl/certs/ca-certificates.crt"),
                    Path.of("/etc/pki/tls/certs/ca-bundle.crt"));

    private TrustFile() {}

    /**
     * Returns a context that trusts the PEM certificates in the file named by the option {@code
     * ca-file}. The file is read on every call, because certificates get replaced.
     *
     * @throws UndeliveredException if the file cannot be read on this node or contains no
     *     certificate
     */
    static Optional<SSLContext> of(Destination destination) throws UndeliveredException {
        Optional<String> file = destination.option(OPTION);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(context(read(Path.of(file.get()))));
        } catch (IOException unreadable) {
            throw new UndeliveredException(
                    OPTION + ": cannot read " + unreadable.getMessage(), true);
        } catch (GeneralSecurityException unusable) {
            throw new UndeliveredException(
                    OPTION + ": " + file.get() + ": " + unusable.getMessage(), true);
        }
    }

    /**
     * Returns a context that trusts the JVM's authorities and the operating system's, among which
     * an administrator installs a private one.
     */
    static SSLContext ofMachine() throws UndeliveredException {
        try {
            List<Certificate> all = new ArrayList<>();
            for (TrustManager manager : managers(null)) {
                if (manager instanceof X509TrustManager it) {
                    all.addAll(List.of(it.getAcceptedIssuers()));
                }
            }
            for (Path bundle : SYSTEM_BUNDLES) {
                if (Files.isReadable(bundle) && Files.size(bundle) > 0) {
                    all.addAll(read(bundle));
                }
            }
            return context(all);
        } catch (IOException | GeneralSecurityException unusable) {
            throw new UndeliveredException(
                    "cannot read this machine's authorities: " + unusable.getMessage(), false);
        }
    }

    /** Returns a context that trusts the certificates of a PEM file, or else {@link #ofMachine}. */
    static SSLContext ofFileOrMachine(Optional<String> file) throws IOException {
        try {
            return file.isPresent() ? context(read(Path.of(file.get()))) : ofMachine();
        } catch (GeneralSecurityException | UndeliveredException unusable) {
            throw new IOException(
                    file.map(it -> it + ": ").orElse("") + unusable.getMessage(), unusable);
        }
    }

    private static Collection<? extends Certificate> read(Path file)
            throws IOException, CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(NamedFiles.read(file)));
    }

    private static SSLContext context(Collection<? extends Certificate> certificates)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate each : certificates) {
            store.setCertificateEntry("ca" + store.size(), each);
        }
        if (store.size() == 0) {
            throw new CertificateException("the file contains no certificate");
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers(store), null);
        return context;
    }

    private static TrustManager[] managers(@Nullable KeyStore store)
            throws GeneralSecurityException {
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust.getTrustManagers();
    }
}
