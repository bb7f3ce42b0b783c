package io.aplomb.balancer.tls;

import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.bouncycastle.cert.ocsp.CertificateID;
import org.jspecify.annotations.Nullable;

/**
 * The runtime API commands {@code show|set ssl ocsp-response}, with the responses of HAProxy 2.6
 * (management guide 9.3). Thread-safe.
 */
public final class OcspCommands {

    private final Supplier<LoadedTlsContexts> running;

    OcspCommands(Supplier<LoadedTlsContexts> running) {
        this.running = running;
    }

    /** Runs {@code show ssl ocsp-response [ID]}. */
    public String show(List<String> arguments) {
        SortedMap<String, String> listed = new TreeMap<>();
        for (PemBundle bundle : running.get().files().certificates().values()) {
            CertificateID id = bundle.stapling().id(bundle.certificates());
            if (id == null) {
                continue;
            }
            String key = bundle.stapling().key(bundle.certificates());
            if (!arguments.isEmpty() && key.equalsIgnoreCase(arguments.getFirst())) {
                return details(bundle.stapling().response());
            }
            listed.put(
                    key,
                    "Certificate ID key : %s\n Certificate ID:\n%s"
                            .formatted(key, OcspResponse.text(id).indent(3)));
        }
        return arguments.isEmpty()
                ? "# Certificate IDs\n" + String.join("", listed.values())
                : "Certificate ID does not match any certificate.\n";
    }

    static String details(@Nullable OcspResponse response) {
        try {
            return response == null ? "" : response.text();
        } catch (GeneralSecurityException malformed) {
            return malformed.getMessage() + "\n";
        }
    }

    /** Runs {@code set ssl ocsp-response}, with the base64 data as an argument or a payload. */
    public String set(List<String> arguments, @Nullable String payload) {
        String base64 =
                payload == null ? String.join("", arguments) : payload.replaceAll("\\s", "");
        if (base64.isEmpty()) {
            return "'set ssl ocsp-response' expects response in base64 encoding.\n";
        }
        byte[] der;
        try {
            der = Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException malformed) {
            return "'set ssl ocsp-response' received invalid base64 encoded response.\n";
        }
        String error =
                running.get().attempt(now -> stapled(now, OcspResponse.parse(der, Instant.now())));
        return error == null ? "OCSP Response updated!\n" : error.strip() + ".\n";
    }

    private static TlsFiles stapled(TlsFiles files, OcspResponse response)
            throws GeneralSecurityException {
        TlsFiles next = files;
        boolean found = false;
        for (Map.Entry<String, PemBundle> each : files.certificates().entrySet()) {
            PemBundle bundle = each.getValue();
            if (response.id().equals(bundle.stapling().id(bundle.certificates()))) {
                next =
                        next.withCertificate(
                                each.getKey(),
                                bundle.with(bundle.stapling().withResponse(response)));
                found = true;
            }
        }
        if (!found) {
            throw new GeneralSecurityException(
                    "OCSP single response: Certificate ID does not match any certificate or issuer");
        }
        return next;
    }
}
