package io.aplomb.proxy.acme;

import io.aplomb.model.proxy.AcmeCertificate;
import io.aplomb.proxy.tls.LoadedTlsContexts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Keeps the certificates of a configuration valid that authorities give out. Any thread. */
public final class CertificateRenewals implements AutoCloseable {

    /** Authorities do not like to be asked for hundreds at once. */
    private static final int MAX_ORDERS = 4;

    private static final String HEAD =
            "# certificate\tsection\tstate\texpiration date (UTC)\texpires in\t"
                    + "scheduled date (UTC)\tscheduled in\n";

    private final InstantSource clock;
    private final List<Renewal> renewals;

    private CertificateRenewals(
            List<AcmeCertificate> certificates, LoadedTlsContexts contexts, InstantSource clock) {
        Semaphore turns = new Semaphore(MAX_ORDERS);
        this.clock = clock;
        this.renewals =
                certificates.stream()
                        .map(each -> new Renewal(each, contexts, clock, turns))
                        .toList();
    }

    /**
     * Begins to ask for what is missing or ends soon.
     *
     * @param contexts where new ones are put in use
     * @param former of the configuration before, null at the start
     */
    public static CertificateRenewals start(
            List<AcmeCertificate> certificates,
            LoadedTlsContexts contexts,
            InstantSource clock,
            @Nullable CertificateRenewals former) {
        CertificateRenewals all = new CertificateRenewals(certificates, contexts, clock);
        // A loop: a reference to the method would load acme4j where no authority is asked.
        for (Renewal renewal : all.renewals) {
            if (former != null) {
                former.renewals.forEach(renewal::continueFrom);
            }
            renewal.start();
        }
        return all;
    }

    /** {@code acme status} of the runtime socket, in the form of HAProxy 3.2. */
    public String status() {
        Instant now = clock.instant();
        StringBuilder out = new StringBuilder(HEAD);
        for (Renewal renewal : renewals) {
            Renewal.State state = renewal.state();
            out.append(state.certificate().file()).append('\t');
            out.append(state.certificate().authority().name()).append('\t');
            out.append(state.running() ? "Running" : "Scheduled").append('\t');
            out.append(date(state.expires())).append('\t');
            out.append(left(now, state.expires())).append('\t');
            out.append(date(state.due())).append('\t');
            out.append(left(now, state.due())).append('\n');
        }
        return out.toString();
    }

    private static String date(@Nullable Instant time) {
        return time == null || time.equals(Instant.EPOCH)
                ? "-"
                : time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String left(Instant now, @Nullable Instant time) {
        Duration left = time == null ? Duration.ZERO : Duration.between(now, time);
        Duration shown = left.isNegative() ? Duration.ZERO : left;
        return "%dd %dh%02dm%02ds"
                .formatted(
                        shown.toDays(),
                        shown.toHoursPart(),
                        shown.toMinutesPart(),
                        shown.toSecondsPart());
    }

    /** {@code acme renew FILE}. */
    public String renew(List<String> rest) {
        if (rest.isEmpty()) {
            return "'acme renew' expects a certificate name\n";
        }
        for (Renewal renewal : renewals) {
            if (renewal.state().certificate().file().equals(rest.getFirst())) {
                renewal.hurry();
                return "";
            }
        }
        return "Can't find the certificate '" + rest.getFirst() + "' among those with 'acme'!\n";
    }

    @Override
    public void close() {
        for (Renewal renewal : renewals) {
            renewal.stop();
        }
    }
}
