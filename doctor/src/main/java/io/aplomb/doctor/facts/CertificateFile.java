package io.aplomb.doctor.facts;

import java.util.List;

/**
 * A certificate that a proxy presents to clients.
 *
 * @param trouble why it is unusable; empty if it is usable
 * @param fromMs the start of its validity, in epoch milliseconds
 * @param untilMs its expiry time, in epoch milliseconds
 * @param names the names it covers; empty if it has none that browsers use
 * @param chainEnds whether its chain leads to a certificate authority, or it is self-signed
 * @param keyFits whether the private key matches
 * @param user the user that the proxy switches to after startup; empty if it does not switch
 * @param userReads whether that user can read the file, as a reload requires
 */
public record CertificateFile(
        String file,
        String trouble,
        long fromMs,
        long untilMs,
        List<String> names,
        boolean chainEnds,
        boolean keyFits,
        String user,
        boolean userReads) {
    public CertificateFile {
        names = List.copyOf(names);
    }
}
