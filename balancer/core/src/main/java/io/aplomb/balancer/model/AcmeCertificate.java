package io.aplomb.balancer.model;

import io.aplomb.base.SourcePosition;
import java.util.List;

/**
 * A certificate that an authority is asked for.
 *
 * @param file where it is kept with its key, which a {@code bind} line names with {@code crt}
 * @param domains the names it is for, the first its subject
 * @param position of the line that asks for it
 */
public record AcmeCertificate(
        String file, AcmeAuthority authority, List<String> domains, SourcePosition position) {

    public AcmeCertificate {
        domains = List.copyOf(domains);
    }
}
