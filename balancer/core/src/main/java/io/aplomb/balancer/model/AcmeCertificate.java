package io.aplomb.balancer.model;

import io.aplomb.base.SourcePosition;
import java.util.List;

/**
 * Certificate to obtain from an ACME authority.
 *
 * @param file the file that stores it with its key, named by {@code crt} on a {@code bind} line
 * @param domains the domains it covers; the first is the subject
 * @param scheduled whether it is ordered without {@code acme renew}
 * @param position the line that requests it
 */
public record AcmeCertificate(
        String file,
        AcmeAuthority authority,
        List<String> domains,
        boolean scheduled,
        SourcePosition position) {

    public AcmeCertificate {
        domains = List.copyOf(domains);
    }
}
