package io.aplomb.doctor.facts;

import java.util.List;

/**
 * A certificate that a proxy shows to clients.
 *
 * @param trouble why it cannot be used at all; empty where it can
 * @param untilMs when it ends, in milliseconds since 1970
 * @param names that it is for; empty where it has none that browsers look at
 * @param chainEnds whether what is sent with it leads to an authority, or it is its own
 * @param keyFits whether the private key belongs to it
 * @param user that the proxy becomes after its start; empty where it stays who it is
 * @param userReads whether that user may read the file: a reload does
 */
public record CertificateFile(
        String file,
        String trouble,
        long untilMs,
        List<String> names,
        boolean chainEnds,
        boolean keyFits,
        String user,
        boolean userReads) {
    /** Keeps a copy. */
    public CertificateFile {
        names = List.copyOf(names);
    }
}
