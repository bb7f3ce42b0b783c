package io.aplomb.doctor.check;

import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import io.aplomb.doctor.facts.CertificateFile;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/** Checks that browsers will accept the proxy's certificates, now and in the near future. */
public final class CertificateChecks {
    private static final long DAY_MS = 86_400_000;

    private CertificateChecks() {}

    /**
     * Checks the certificates.
     *
     * @param nowMs the current time, in epoch milliseconds
     */
    public static List<DetectedProblem> of(List<CertificateFile> certificates, long nowMs) {
        List<DetectedProblem> found = new ArrayList<>();
        for (CertificateFile certificate : certificates) {
            String file = certificate.file();
            if (!certificate.trouble().isEmpty()) {
                found.add(
                        DetectedProblem.of(
                                Problem.CERTIFICATE_UNUSABLE,
                                "file",
                                file,
                                "trouble",
                                certificate.trouble()));
                continue;
            }
            long leftDays = Math.floorDiv(certificate.untilMs() - nowMs, DAY_MS);
            if (new CertificateStatus(file, certificate.fromMs(), certificate.untilMs())
                    .needsRenewal(nowMs)) {
                found.add(
                        DetectedProblem.of(
                                leftDays < 0
                                        ? Problem.CERTIFICATE_EXPIRED
                                        : Problem.CERTIFICATE_EXPIRES,
                                "file",
                                file,
                                "date",
                                date(certificate.untilMs()),
                                "days",
                                Math.abs(leftDays)));
            }
            if (!certificate.keyFits()) {
                found.add(DetectedProblem.of(Problem.CERTIFICATE_KEY, "file", file));
            }
            if (!certificate.chainEnds()) {
                found.add(DetectedProblem.of(Problem.CERTIFICATE_CHAIN, "file", file));
            }
            if (certificate.names().isEmpty()) {
                found.add(DetectedProblem.of(Problem.CERTIFICATE_NAMES, "file", file));
            }
            if (!certificate.userReads()) {
                found.add(
                        DetectedProblem.of(
                                Problem.CERTIFICATE_UNREADABLE,
                                "file",
                                file,
                                "user",
                                certificate.user()));
            }
        }
        return found;
    }

    private static String date(long ms) {
        return DateTimeFormatter.ISO_LOCAL_DATE.format(
                Instant.ofEpochMilli(ms).atOffset(ZoneOffset.UTC));
    }
}
