package io.aplomb.daemon.console;

import io.aplomb.balancer.tls.ServerCertificate;
import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.cluster.pki.HostKeyManager;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/**
 * The TLS certificate that the console presents.
 *
 * @param notice a notice to print at startup; may be empty
 */
record ConsoleCertificate(SSLContext context, String notice) {

    /** Loads a certificate and key from a PEM file. */
    static ConsoleCertificate of(Path file) throws IOException {
        try {
            return new ConsoleCertificate(ServerCertificate.context(file), "");
        } catch (GeneralSecurityException unusable) {
            throw new IOException(file + ": " + unusable.getMessage(), unusable);
        }
    }

    /**
     * Returns a self-signed certificate, which is generated on first use and stored in the
     * directory. New connections get the one that the directory has then.
     */
    static ConsoleCertificate selfSigned(Path directory) throws IOException {
        HostKeyManager key = new HostKeyManager(directory);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {key}, null, null);
            return new ConsoleCertificate(
                    context,
                    ("Browsers will warn about its self-signed certificate: %s%nSupply a"
                                    + " trusted one with %s.")
                            .formatted(key.fingerprint(), ConsoleSpec.CERTIFICATE));
        } catch (GeneralSecurityException impossible) {
            throw new IOException("cannot set up TLS: " + impossible.getMessage(), impossible);
        }
    }

    /** Replaces the self-signed certificate of a directory, and returns a notice. */
    static String renew(Path directory) throws IOException {
        HostIdentity.renew(directory);
        return "The console's self-signed certificate is now "
                + HostIdentity.of(directory).fingerprint();
    }
}
