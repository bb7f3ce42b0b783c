package io.aplomb.balancer.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CRLException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.bouncycastle.asn1.x509.TBSCertList;
import org.jspecify.annotations.Nullable;

/**
 * The runtime API commands {@code show|new|set|commit|abort|del ssl ca-file|crl-file}, with the
 * responses of HAProxy 2.6 (management guide 9.3). Thread-safe.
 */
public final class TrustCommands {

    private final Kind kind;
    private final Supplier<LoadedTlsContexts> running;
    private @Nullable Transaction transaction;

    /** The kind of file: CA certificates or revocation lists. */
    public enum Kind {
        CA("CA", "CAs"),
        CRL("CRL", "CRLs");

        private final String name;
        private final String plural;

        Kind(String name, String plural) {
            this.name = name;
            this.plural = plural;
        }

        private Map<String, PemBundle> in(TlsFiles files) {
            return this == CA ? files.authorities() : files.revocations();
        }

        private TlsFiles put(TlsFiles files, String name, @Nullable PemBundle bundle) {
            return this == CA
                    ? files.withAuthorities(name, bundle)
                    : files.withRevocations(name, bundle);
        }

        private boolean isEmpty(PemBundle bundle) {
            return (this == CA ? bundle.certificates() : bundle.revocations()).isEmpty();
        }

        private String keyword() {
            return this == CA ? "ca-file" : "crl-file";
        }
    }

    /** A file that has been set but not committed. A reload discards it. */
    private record Transaction(LoadedTlsContexts contexts, String file, PemBundle bundle) {}

    /**
     * Creates the commands for one kind of file.
     *
     * @param running supplies the TLS contexts of the active configuration
     */
    public TrustCommands(Kind kind, Supplier<LoadedTlsContexts> running) {
        this.kind = kind;
        this.running = running;
    }

    private @Nullable Transaction ongoing() {
        Transaction current = transaction;
        return current != null && current.contexts == running.get() ? current : null;
    }

    /** Runs {@code show ssl ca-file [[*]FILE[:NUMBER]]}. */
    public synchronized String show(List<String> arguments) {
        Transaction current = ongoing();
        Map<String, PemBundle> files = kind.in(running.get().files());
        if (arguments.isEmpty()) {
            StringBuilder out = new StringBuilder();
            if (current != null) {
                out.append("# transaction\n*").append(line(current.file, current.bundle));
            }
            out.append("# filename\n");
            files.forEach((name, bundle) -> out.append(line(name, bundle)));
            return out.toString();
        }
        String[] parts = arguments.getFirst().split(":", 2);
        if (parts.length > 1 && !parts[1].matches("[1-9][0-9]{0,8}")) {
            return "wrong %s index after colons in '%s'!"
                    .formatted(kind.name, arguments.getFirst());
        }
        int number = parts.length > 1 ? Integer.parseInt(parts[1]) : 0;
        String name = parts[0];
        if (current != null && name.equals("*" + current.file)) {
            return describe(name, current.bundle, false, number);
        }
        PemBundle bundle = files.get(name);
        if (bundle == null) {
            return "Can't display the " + kind.name + " file : Not found!\n";
        }
        boolean used = new FileUses(running.get()).ofTrust(name) > 0;
        return describe(name, bundle, used, number);
    }

    private String line(String name, PemBundle bundle) {
        return kind == Kind.CA
                ? "%s - %d certificate(s)\n".formatted(name, bundle.certificates().size())
                : name + "\n";
    }

    private String describe(String name, PemBundle bundle, boolean used, int number) {
        String details = details(bundle, number);
        if (details.isEmpty() && (kind == Kind.CA || !kind.isEmpty(bundle))) {
            return "";
        }
        String status = details.isEmpty() ? "Empty" : used ? "Used" : "Unused";
        return "Filename: %s\nStatus: %s\n%s".formatted(name, status, details);
    }

    /**
     * Formats the certificates or CRLs of a file.
     *
     * @param number the 1-based index of the one to show, or 0 for all
     */
    private String details(PemBundle bundle, int number) {
        StringBuilder out = new StringBuilder();
        int count = 0;
        for (X509Certificate certificate :
                kind == Kind.CA ? bundle.certificates() : List.<X509Certificate>of()) {
            if (++count == number || number == 0) {
                out.append(" \nCertificate #%d:\n".formatted(count));
                out.append(CertificateText.of(certificate));
            }
        }
        for (X509CRL list : kind == Kind.CRL ? bundle.revocations() : List.<X509CRL>of()) {
            if (++count == number || number == 0) {
                out.append(" \nCertificate Revocation List #%d:\n".formatted(count));
                out.append(details(list));
            }
        }
        return out.toString();
    }

    private static String details(X509CRL list) {
        StringBuilder out = new StringBuilder();
        out.append("Version ").append(list.getVersion());
        out.append("\nSignature Algorithm: ")
                .append(CertificateText.signatureAlgorithm(list.getSigAlgName()));
        out.append("\nIssuer: ").append(CertificateText.name(list.getIssuerX500Principal()));
        out.append("\nLast Update: ").append(CertificateText.date(list.getThisUpdate()));
        if (list.getNextUpdate() != null) {
            out.append("\nNext Update: ").append(CertificateText.date(list.getNextUpdate()));
        }
        TBSCertList.CRLEntry[] revoked = entries(list);
        out.append(
                revoked.length == 0 ? "\nNo Revoked Certificates.\n" : "\nRevoked Certificates:\n");
        for (TBSCertList.CRLEntry entry : revoked) {
            out.append(
                    "    Serial Number: %s\n        Revocation Date: %s\n"
                            .formatted(
                                    CertificateText.hex(entry.getUserCertificate().getValue()),
                                    CertificateText.date(entry.getRevocationDate().getDate())));
        }
        return out.toString();
    }

    /** Returns the entries in file order, which the JDK does not preserve. */
    private static TBSCertList.CRLEntry[] entries(X509CRL list) {
        try {
            return TBSCertList.getInstance(list.getTBSCertList()).getRevokedCertificates();
        } catch (CRLException impossible) {
            throw new IllegalStateException("cannot re-encode a parsed CRL", impossible);
        }
    }

    /**
     * Runs {@code set ssl ca-file FILE}.
     *
     * @param payload the PEM data
     */
    public synchronized String set(List<String> arguments, @Nullable String payload) {
        if (arguments.isEmpty() || payload == null) {
            return "'set ssl %s expects a filename and %s as a payload\n"
                    .formatted(kind.keyword(), kind.plural);
        }
        String file = arguments.getFirst();
        String failed = "Can't update " + file + "!\n";
        Transaction current = ongoing();
        if (current == null && !kind.in(running.get().files()).containsKey(file)) {
            return "Can't replace a %s file which is not referenced by the configuration!\n%s"
                    .formatted(kind.name, failed);
        }
        if (current != null && !current.file.equals(file)) {
            return "The ongoing transaction is about '%s' but you are trying to set '%s'\n%s"
                    .formatted(current.file, file, failed);
        }
        try {
            PemBundle parsed = PemBundle.parse(payload);
            if (kind.isEmpty(parsed)) {
                return "Invalid payload\n" + failed;
            }
            transaction = new Transaction(running.get(), file, parsed);
        } catch (GeneralSecurityException malformed) {
            return "Invalid payload\n" + failed;
        }
        return "transaction %s for %s %s!\n"
                .formatted(current == null ? "created" : "updated", kind.name, file);
    }

    /** Runs {@code commit ssl ca-file FILE}. */
    public synchronized String commit(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "'commit ssl ca-file expects a filename\n";
        }
        String file = arguments.getFirst();
        Transaction current = ongoing();
        String error;
        if (current == null) {
            error = "No ongoing transaction! !\n";
        } else if (!current.file.equals(file)) {
            error =
                    "The ongoing transaction is about '%s' but you are trying to set '%s'\n"
                            .formatted(current.file, file);
        } else {
            error = running.get().attempt(now -> kind.put(now, file, current.bundle));
        }
        if (error != null) {
            return error + "Can't commit " + file + "!\n";
        }
        transaction = null;
        int uses = new FileUses(running.get()).ofTrust(file);
        return "Committing " + file + ".".repeat(uses) + "\nSuccess!\n";
    }

    /** Runs {@code abort ssl ca-file FILE}. */
    public synchronized String abort(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "'abort ssl " + kind.keyword() + "' expects a filename\n";
        }
        String file = arguments.getFirst();
        Transaction current = ongoing();
        if (current == null) {
            return "No ongoing transaction!\n";
        }
        if (!current.file.equals(file)) {
            return ("The ongoing transaction is about '%s' but you are trying to abort a"
                            + " transaction for '%s'\n")
                    .formatted(current.file, file);
        }
        transaction = null;
        return "Transaction aborted for certificate '" + file + "'!\n";
    }

    /**
     * Runs {@code new ssl ca-file FILE}, which creates an empty file to be filled and used in a
     * {@code crt-list}.
     */
    public synchronized String create(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "'new ssl " + kind.keyword() + "' expects a filename\n";
        }
        String file = arguments.getFirst();
        if (kind.in(running.get().files()).containsKey(file)) {
            return "%s file '%s' already exists!\n".formatted(kind.name, file);
        }
        String error = running.get().attempt(now -> kind.put(now, file, PemBundle.EMPTY));
        return error == null ? "New %s file created '%s'!\n".formatted(kind.name, file) : error;
    }

    /** Runs {@code del ssl ca-file FILE}, which requires the file to be unused. */
    public synchronized String delete(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "'del ssl %s' expects a %s file name\n".formatted(kind.keyword(), kind.name);
        }
        String file = arguments.getFirst();
        String subject = "%s file '%s'".formatted(kind.name, file);
        Transaction current = ongoing();
        String error;
        if (current != null && current.file.equals(file)) {
            error = "ongoing transaction for the " + subject;
        } else if (!kind.in(running.get().files()).containsKey(file)) {
            error = subject + " doesn't exist!\n";
        } else if (new FileUses(running.get()).ofTrust(file) > 0) {
            error = subject + " in use, can't be deleted!\n";
        } else {
            error = running.get().attempt(now -> kind.put(now, file, null));
        }
        return error == null
                ? subject + " deleted!\n"
                : "Can't remove the %s file: %s\n".formatted(kind.name, error);
    }
}
