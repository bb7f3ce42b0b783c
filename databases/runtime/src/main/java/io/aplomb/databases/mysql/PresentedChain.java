package io.aplomb.databases.mysql;

import io.aplomb.databases.server.Account;
import io.aplomb.host.security.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The certificate that a running server presents, and its issuers. A replica's server accepts only
 * a chain that ends with a self-signed certificate, so the certificate alone is not always enough.
 * Thread-safe.
 */
record PresentedChain(Account account, Path dataDirectory) {
    /** Returns the chain as PEM, without the other authorities that the server's files have. */
    String read(Session server) throws IOException {
        String file = server.text("@@ssl_cert");
        try {
            List<X509Certificate> known = certificates(file);
            if (known.isEmpty()) {
                throw new IOException("ssl_cert names no file with a certificate");
            }
            X509Certificate last = known.removeFirst();
            StringBuilder chain = new StringBuilder(Pem.of(last));
            if (!isSignedBy(last, last)) {
                known.addAll(certificates(server.text("@@ssl_ca")));
            }
            while (!isSignedBy(last, last)) {
                last = issuer(last, known).orElseThrow(() -> lacksRoot(file));
                known.remove(last);
                chain.append(Pem.of(last));
            }
            return chain.toString();
        } catch (GeneralSecurityException damaged) {
            throw new IOException("ssl_cert or ssl_ca: " + damaged.getMessage(), damaged);
        }
    }

    private static IOException lacksRoot(String file) {
        return new IOException(
                "a replica cannot verify %s without its root certificate; add that to the file that ssl_ca names"
                        .formatted(file));
    }

    /** A root can also exist as a certificate that another root has signed. */
    private static Optional<X509Certificate> issuer(
            X509Certificate subject, List<X509Certificate> known) {
        List<X509Certificate> issuers =
                known.stream().filter(each -> isSignedBy(subject, each)).toList();
        return issuers.stream()
                .filter(each -> isSignedBy(each, each))
                .findFirst()
                .or(() -> issuers.stream().findFirst());
    }

    private static boolean isSignedBy(X509Certificate subject, X509Certificate issuer) {
        if (!subject.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            subject.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private List<X509Certificate> certificates(String file)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> all = new ArrayList<>();
        if (!file.isEmpty()) {
            for (var block : Pem.blocks(account.read(dataDirectory.resolve(file)))) {
                if (block.getType().equals("CERTIFICATE")) {
                    all.add(Pem.certificate(block.getContent()));
                }
            }
        }
        return all;
    }
}
