package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch.Extra;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The runtime API commands {@code show|new|set|commit|abort|del ssl cert}, with the responses of
 * HAProxy 2.6 (management guide 9.3). Their changes last until the next reload rereads the files.
 * Thread-safe.
 */
public final class CertificateCommands {

    private final Supplier<LoadedTlsContexts> running;
    private @Nullable Transaction transaction;

    /** A certificate that has been set but not committed. A reload discards it. */
    private record Transaction(LoadedTlsContexts contexts, String file, PemBundle bundle) {}

    /** The target of {@code set ssl cert}: a certificate or one of its parts. */
    private record Target(String file, @Nullable Extra part) {
        static Target of(String named, TlsFiles files) {
            if (!files.certificates().containsKey(named)) {
                for (String file : files.certificates().keySet()) {
                    for (Extra part : List.of(Extra.KEY, Extra.OCSP, Extra.ISSUER)) {
                        if (files.loader().search().companion(file, part).equals(named)) {
                            return new Target(file, part);
                        }
                    }
                }
            }
            return new Target(named, null);
        }

        PemBundle put(String payload, PemBundle base) throws GeneralSecurityException {
            if (part == Extra.OCSP) {
                return base.with(
                        base.stapling()
                                .withResponse(
                                        OcspResponse.parse(
                                                Base64.getMimeDecoder().decode(payload),
                                                Instant.now())));
            }
            PemBundle parsed = PemBundle.parse(payload);
            boolean key = part == Extra.KEY;
            if (key ? parsed.key() == null : parsed.certificates().isEmpty()) {
                throw new GeneralSecurityException(
                        "unable to load %s from file '%s'."
                                .formatted(key ? "private key" : "certificate", file));
            }
            if (part == Extra.ISSUER) {
                return base.with(base.stapling().withIssuer(parsed.certificates().getFirst()));
            }
            return key ? base.withKeyOf(parsed) : parsed;
        }
    }

    /**
     * Creates the commands.
     *
     * @param running supplies the TLS contexts of the active configuration
     */
    public CertificateCommands(Supplier<LoadedTlsContexts> running) {
        this.running = running;
    }

    private @Nullable Transaction ongoing() {
        Transaction current = transaction;
        return current != null && current.contexts == running.get() ? current : null;
    }

    /** Runs {@code show ssl cert [[*]FILE[.ocsp]]}. */
    public synchronized String show(List<String> arguments) {
        Transaction current = ongoing();
        TlsFiles files = running.get().files();
        if (arguments.isEmpty()) {
            String before = current == null ? "" : "# transaction\n*" + current.file + "\n";
            StringBuilder out = new StringBuilder(before + "# filename\n");
            files.certificates().keySet().forEach(name -> out.append(name).append('\n'));
            return out.toString();
        }
        String name = arguments.getFirst();
        boolean pending = name.startsWith("*");
        Target target = Target.of(pending ? name.substring(1) : name, files);
        PemBundle bundle = files.certificates().get(target.file);
        if (pending) {
            bundle = current != null && current.file.equals(target.file) ? current.bundle : null;
        }
        if (bundle != null && target.part == Extra.OCSP) {
            return OcspCommands.details(bundle.stapling().response());
        }
        if (bundle == null || target.part != null) {
            return "Can't display the certificate: Not found or the certificate is a bundle!\n";
        }
        boolean used = new FileUses(running.get()).ofCertificate(name) > 0;
        return details(name, used ? "Used" : "Unused", bundle);
    }

    private static String details(String name, String status, PemBundle bundle) {
        List<?> certificates = bundle.certificates();
        String about =
                certificates.isEmpty()
                        ? ""
                        : CertificateText.of(bundle.certificates().getFirst())
                                + CertificateText.chain(bundle.certificates());
        return "Filename: %s\nStatus: %s\n%sOCSP Response Key: %s\n"
                .formatted(
                        name,
                        certificates.isEmpty() ? "Empty" : status,
                        about,
                        bundle.stapling().key(bundle.certificates()));
    }

    /** Runs {@code new ssl cert FILE}. */
    public synchronized String create(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "'new ssl cert' expects a filename\n";
        }
        String name = arguments.getFirst();
        if (running.get().files().certificates().containsKey(name)) {
            return "Certificate '" + name + "' already exists!\n";
        }
        String error = running.get().attempt(now -> now.withCertificate(name, PemBundle.EMPTY));
        return error == null ? "New empty certificate store '" + name + "'!\n" : error;
    }

    /**
     * Runs {@code set ssl cert FILE}. The names {@code FILE.key}, {@code FILE.ocsp} and {@code
     * FILE.issuer} replace only that part.
     *
     * @param payload PEM data, or base64 for an OCSP response
     */
    public synchronized String set(List<String> arguments, @Nullable String payload) {
        if (arguments.isEmpty() || payload == null) {
            return "'set ssl cert expects a filename and a certificate as a payload\n";
        }
        String named = arguments.getFirst();
        TlsFiles files = running.get().files();
        Target target = Target.of(named, files);
        String file = target.file;
        String failed = "Can't update " + named + "!\n";
        PemBundle before = files.certificates().get(file);
        if (before == null) {
            return "Can't replace a certificate which is not referenced by the configuration!\n"
                    + failed;
        }
        Transaction current = ongoing();
        if (current != null && !current.file.equals(file)) {
            return "The ongoing transaction is about '%s' but you are trying to set '%s'\n%s"
                    .formatted(current.file, file, failed);
        }
        try {
            PemBundle next = target.put(payload, current == null ? before : current.bundle);
            transaction = new Transaction(running.get(), file, next);
        } catch (GeneralSecurityException | IllegalArgumentException invalid) {
            return invalid.getMessage() + "\nCan't load the payload\n" + failed;
        }
        return "Transaction %s for certificate %s!\n"
                .formatted(current == null ? "created" : "updated", file);
    }

    /** Runs {@code commit ssl cert FILE}, which takes effect for new handshakes. */
    public synchronized String commit(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "'commit ssl cert expects a filename\n";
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
        } else if (current.bundle.key() == null || current.bundle.certificates().isEmpty()) {
            error = "The transaction must contain at least a certificate and a private key!\n";
        } else {
            error = running.get().attempt(now -> committed(now, current));
        }
        if (error != null) {
            return error + "Can't commit " + file + "!\n";
        }
        transaction = null;
        int uses = new FileUses(running.get()).ofCertificate(file);
        return "Committing " + file + ".".repeat(uses) + "\nSuccess!\n";
    }

    private static TlsFiles committed(TlsFiles files, Transaction current)
            throws IOException, GeneralSecurityException {
        PemBundle whole = files.loader().completed(current.bundle.checked(current.file));
        whole.stapling().check(whole.certificates());
        return files.withCertificate(current.file, whole);
    }

    /** Runs {@code abort ssl cert FILE}. */
    public synchronized String abort(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "'abort ssl cert' expects a filename\n";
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

    /** Runs {@code del ssl cert FILE}, which requires the certificate to be unused. */
    public synchronized String delete(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "'del ssl cert' expects a certificate name\n";
        }
        String file = arguments.getFirst();
        Transaction current = ongoing();
        if (current != null && current.file.equals(file)) {
            return "Can't remove the certificate: ongoing transaction for the certificate '%s'\n"
                    .formatted(file);
        }
        String failed = "Can't remove the certificate: certificate '" + file + "' ";
        if (!running.get().files().certificates().containsKey(file)) {
            return failed + "doesn't exist!\n\n";
        }
        if (new FileUses(running.get()).ofCertificate(file) > 0) {
            return failed + "in use, can't be deleted!\n\n";
        }
        String error = running.get().attempt(now -> now.withCertificate(file, null));
        return error == null ? "Certificate '" + file + "' deleted!\n" : error;
    }
}
