package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.Recipient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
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
 * The authorities that a receiver's certificate is checked against: those of a file, in place of
 * those that the Java machine trusts.
 */
final class TrustFile {
    private static final String OPTION = "ca-file";

    private TrustFile() {}

    /**
     * What the option {@code ca-file} names: certificates in PEM form, read anew each time, for
     * they are replaced.
     *
     * @throws Courier.UndeliveredException when there is no such file here, or no certificate in it
     */
    static Optional<SSLContext> of(Recipient recipient) throws Courier.UndeliveredException {
        Optional<String> file = recipient.option(OPTION);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(Path.of(file.get()))) {
            return Optional.of(context(in));
        } catch (IOException unreadable) {
            throw new Courier.UndeliveredException(
                    OPTION + ": cannot read " + unreadable.getMessage(), true);
        } catch (GeneralSecurityException unusable) {
            throw new Courier.UndeliveredException(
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
            throw new CertificateException("there is no certificate in it");
        }
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
