package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code bind ... ssl} settings. Paths are resolved against {@code crt-base} and {@code ca-base}.
 *
 * @param sources in the order written; the first certificate is the default
 * @param ticketKeys the {@code tls-ticket-keys} file, or null to generate keys
 * @param signer the CA for {@code generate-certificates}, or null
 */
public record TlsServer(
        List<Source> sources,
        ClientVerification clients,
        Negotiation negotiation,
        boolean strictSni,
        boolean noTickets,
        boolean preferClientCiphers,
        @Nullable String ticketKeys,
        @Nullable Signer signer) {

    public TlsServer {
        sources = List.copyOf(sources);
    }

    /** Returns a copy with the options of a {@code crt-list} line. */
    public TlsServer with(ClientVerification otherClients, Negotiation otherNegotiation) {
        return new TlsServer(
                sources,
                otherClients,
                otherNegotiation,
                strictSni,
                noTickets,
                preferClientCiphers,
                ticketKeys,
                signer);
    }

    /** A file or directory named by {@code crt}, or a {@code crt-list}. */
    public record Source(String path, boolean isList) {}

    /** Requirement for a client certificate. */
    public enum Verify {
        NONE,
        OPTIONAL,
        REQUIRED
    }

    /**
     * Verification of client certificates.
     *
     * @param caVerifyFile additional trusted authorities, which are not advertised to clients
     * @param ignoredAbove {@code ca-ignore-err}: OpenSSL error codes, or {@link #ALL_ERRORS}
     * @param ignoredAtLeaf {@code crt-ignore-err}, in the same form
     * @param maxDepth {@code verify-depth}: the maximum number of intermediate certificates
     */
    public record ClientVerification(
            Verify verify,
            @Nullable String caFile,
            @Nullable String caVerifyFile,
            @Nullable String crlFile,
            boolean noCaNames,
            List<Integer> ignoredAbove,
            List<Integer> ignoredAtLeaf,
            int maxDepth) {

        /** Represents {@code all}. */
        public static final int ALL_ERRORS = -1;

        /** The depth if {@code verify-depth} is not set. */
        public static final int ANY_DEPTH = Integer.MAX_VALUE;

        /** No client certificate is requested. */
        public static final ClientVerification NONE =
                new ClientVerification(
                        Verify.NONE, null, null, null, false, List.of(), List.of(), ANY_DEPTH);

        public ClientVerification {
            ignoredAbove = List.copyOf(ignoredAbove);
            ignoredAtLeaf = List.copyOf(ignoredAtLeaf);
        }

        /**
         * Returns whether the handshake continues despite an error. Depth 0 is the client's own
         * certificate.
         */
        public boolean ignores(int error, int depth) {
            List<Integer> ignored = depth == 0 ? ignoredAtLeaf : ignoredAbove;
            return ignored.contains(error) || ignored.contains(ALL_ERRORS);
        }
    }

    /** Negotiable TLS parameters in OpenSSL syntax. Null selects the default. */
    public record Negotiation(
            @Nullable String ciphers,
            @Nullable String cipherSuites,
            @Nullable String curves,
            @Nullable String minVersion,
            @Nullable String maxVersion,
            List<String> alpn,
            List<String> npn) {
        public Negotiation {
            alpn = List.copyOf(alpn);
            npn = List.copyOf(npn);
        }
    }

    /** {@code ca-sign-file} and {@code ca-sign-pass}. */
    public record Signer(String file, @Nullable String passphrase) {
        @Override
        public String toString() {
            return file;
        }
    }
}
