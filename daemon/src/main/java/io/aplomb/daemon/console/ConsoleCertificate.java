package io.aplomb.daemon.console;

import io.aplomb.balancer.tls.ServerCertificate;
import io.aplomb.cluster.pki.ClusterTls;
import io.aplomb.cluster.pki.HostIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/**
 * What a console shows who comes by HTTPS.
 *
 * @param about for the person who starts it; empty where there is nothing to say
 */
record ConsoleCertificate(SSLContext context, String about) {

    /** One that others vouch for. */
    static ConsoleCertificate of(Path file) throws IOException {
        try {
            return new ConsoleCertificate(ServerCertificate.context(file), "");
        } catch (GeneralSecurityException unusable) {
            throw new IOException(file + ": " + unusable.getMessage(), unusable);
        }
    }

    /** One that is made at the first time and kept in that folder. */
    static ConsoleCertificate own(Path folder) throws IOException {
        HostIdentity identity = HostIdentity.of(folder);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            KeyManager key = ClusterTls.keyManager(identity.key(), identity.certificate());
            context.init(new KeyManager[] {key}, null, null);
            return new ConsoleCertificate(
                    context,
                    ("Browsers will warn of its certificate, which it made itself: %s%n"
                                    + "Name one that they know with %s.")
                            .formatted(identity.fingerprint(), ConsoleSpec.CERTIFICATE));
        } catch (GeneralSecurityException impossible) {
            throw new IOException("no TLS: " + impossible.getMessage(), impossible);
        }
    }
}
