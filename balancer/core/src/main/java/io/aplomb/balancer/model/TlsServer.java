package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code bind ... ssl} settings. Paths are resolved against {@code crt-base} and {@code ca-base}.
 *
 * @param sources in the order of the line; the first certificate is the default one
 * @param ticketKeys the file of {@code tls-ticket-keys}, null for keys that the process makes
 * @param signer with {@code generate-certificates}, else null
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

    /** The same listener for a line of a {@code crt-list} that has options of its own. */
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

    /** What {@code crt} names, a file or a directory, or else a {@code crt-list}. */
    public record Source(String path, boolean isList) {}

    /** Whether a client must show a certificate. */
    public enum Verify {
        NONE,
        OPTIONAL,
        REQUIRED
    }

    /**
     * What is asked of clients' certificates.
     *
     * @param caVerifyFile authorities that are trusted too, but not named to clients
     * @param ignoredAbove {@code ca-ignore-err}: OpenSSL's numbers, or {@link #ALL_ERRORS}
     * @param ignoredAtLeaf {@code crt-ignore-err}, likewise
     * @param maxDepth {@code verify-depth}: most certificates between a client's own and the root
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

        /** Stands for {@code all}. */
        public static final int ALL_ERRORS = -1;

        /** Without {@code verify-depth}. */
        public static final int ANY_DEPTH = Integer.MAX_VALUE;

        /** No certificate is asked for. */
        public static final ClientVerification NONE =
                new ClientVerification(
                        Verify.NONE, null, null, null, false, List.of(), List.of(), ANY_DEPTH);

        public ClientVerification {
            ignoredAbove = List.copyOf(ignoredAbove);
            ignoredAtLeaf = List.copyOf(ignoredAtLeaf);
        }

        /**
         * Whether the handshake goes on after an error; depth 0 is the client's own certificate.
         */
        public boolean ignores(int error, int depth) {
            List<Integer> ignored = depth == 0 ? ignoredAtLeaf : ignoredAbove;
            return ignored.contains(error) || ignored.contains(ALL_ERRORS);
        }
    }

    /** What may be agreed on, in OpenSSL's words; null for the default. */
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
