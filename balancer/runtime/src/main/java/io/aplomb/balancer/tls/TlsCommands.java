package io.aplomb.balancer.tls;

import java.util.function.Supplier;

/**
 * The commands of the runtime socket about certificates, by what they are about.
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
     * @param running of the configuration in force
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
