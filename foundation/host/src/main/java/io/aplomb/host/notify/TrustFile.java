package io.aplomb.host.notify;

import io.aplomb.host.file.NamedFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Loads the CA certificates against which a receiver's certificate is verified from a file,
 * replacing the JVM's default trust store.
 */
final class TrustFile {
    private static final String OPTION = "ca-file";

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
        try (InputStream in = new ByteArrayInputStream(NamedFiles.read(Path.of(file.get())))) {
            return Optional.of(context(in));
        } catch (IOException unreadable) {
            throw new UndeliveredException(
                    OPTION + ": cannot read " + unreadable.getMessage(), true);
        } catch (GeneralSecurityException unusable) {
            throw new UndeliveredException(
                    OPTION + ": " + file.get() + ": " + unusable.getMessage(), true);
        }
    }

    private static SSLContext context(InputStream certificates)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate each :
                CertificateFactory.getInstance("X.509").generateCertificates(certificates)) {
            store.setCertificateEntry("ca" + store.size(), each);
        }
        if (store.size() == 0) {
            throw new CertificateException("the file contains no certificate");
        }
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
