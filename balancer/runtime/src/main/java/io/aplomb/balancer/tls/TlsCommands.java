package io.aplomb.balancer.tls;

import java.util.function.Supplier;

/**
 * The TLS commands of the runtime API, grouped by subject.
 *
 * @param certificates {@code ... ssl cert}
 * @param lists {@code ... ssl crt-list}
 * @param authorities {@code ... ssl ca-file}
 * @param revocations {@code ... ssl crl-file}
 * @param ocsp {@code ... ssl ocsp-response}
 * @param ticketKeys {@code show tls-keys}, {@code set ssl tls-key}
 */
public record TlsCommands(
        CertificateCommands certificates,
        CertificateListCommands lists,
        TrustCommands authorities,
        TrustCommands revocations,
        OcspCommands ocsp,
        TicketKeyCommands ticketKeys) {

    /**
     * Creates all commands.
     *
     * @param running supplies the TLS contexts of the active configuration
     */
    public static TlsCommands on(Supplier<LoadedTlsContexts> running) {
        return new TlsCommands(
                new CertificateCommands(running),
                new CertificateListCommands(running),
                new TrustCommands(TrustCommands.Kind.CA, running),
                new TrustCommands(TrustCommands.Kind.CRL, running),
                new OcspCommands(running),
                new TicketKeyCommands(running));
    }
}
