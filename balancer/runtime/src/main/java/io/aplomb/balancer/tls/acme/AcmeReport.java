package io.aplomb.balancer.tls.acme;

import io.aplomb.balancer.model.AcmeCertificate;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a balancer's ACME certificates, which its daemon shares with the cluster. Immutable.
 *
 * @param version differs after every change, and between processes
 * @param certificates by {@link #idOf id}
 */
public record AcmeReport(long version, Map<String, Certificate> certificates) {

    /** The report of a balancer without ACME certificates. */
    public static final AcmeReport EMPTY = new AcmeReport(0, Map.of());

    private static final int MAX_ID_DOMAIN_CHARS = 40;
    private static final int DIGEST_CHARS = 16;

    public AcmeReport {
        certificates = Map.copyOf(certificates);
    }

    /** The progress of a balancer's order. */
    public enum Phase {
        /** No order is due. */
        IDLE,
        /** An order is due, and waits for permission. */
        WAITING,
        /** An order is in progress. */
        ORDERING
    }

    /**
     * The state of one certificate.
     *
     * @param challenge the challenge of this balancer's order, if one is pending
     * @param answered the {@link Challenge#id ids} of the other balancers' challenges that this one
     *     answers
     * @param issued the PEM text of a new certificate with its key, until the cluster has it
     */
    public record Certificate(
            Phase phase,
            @Nullable Challenge challenge,
            Set<String> answered,
            @Nullable String issued) {
        public Certificate {
            answered = Set.copyOf(answered);
        }
    }

    /**
     * A pending challenge.
     *
     * @param name the token for HTTP-01, or the domain for TLS-ALPN-01
     * @param response the account's thumbprint, or the PEM text of the validation certificate with
     *     its key
     */
    public record Challenge(String name, String response) {
        /** Returns a short text that identifies the challenge. */
        public String id() {
            return digest(List.of(name, response));
        }
    }

    /**
     * Returns the text that identifies a certificate on every machine with the same file name,
     * authority and domains. It has at most 57 letters, digits, dots and hyphens.
     */
    public static String idOf(AcmeCertificate certificate) {
        String domain = certificate.domains().getFirst().replaceAll("[^A-Za-z0-9.]", "-");
        return domain.substring(0, Math.min(domain.length(), MAX_ID_DOMAIN_CHARS))
                + '.'
                + digest(
                        List.of(
                                certificate.file(),
                                certificate.authority().directory().toString(),
                                String.join(",", certificate.domains())));
    }

    private static String digest(List<String> parts) {
        byte[] bytes = String.join("\n", parts).getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(bytes).toString().replace("-", "").substring(0, DIGEST_CHARS);
    }
}
