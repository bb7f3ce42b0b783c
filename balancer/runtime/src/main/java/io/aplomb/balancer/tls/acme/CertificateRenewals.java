package io.aplomb.balancer.tls.acme;

import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import io.aplomb.balancer.model.AcmeCertificate;
import io.aplomb.balancer.tls.LoadedTlsContexts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Obtains and renews the ACME certificates of the active configuration. Thread-safe. */
public final class CertificateRenewals implements AutoCloseable {

    /** Limit on concurrent orders, so that an authority does not receive hundreds at once. */
    private static final int MAX_ORDERS = 4;

    private static final String STATUS_HEADER =
            "# certificate\tsection\tstate\texpiration date (UTC)\texpires in\t"
                    + "scheduled date (UTC)\tscheduled in\n";

    private final InstantSource clock;
    private final boolean underDaemon;
    private final Object changes = new Object();
    private final Semaphore orderPermits = new Semaphore(MAX_ORDERS);
    private volatile List<CertificateRenewal> renewals = List.of();

    /** Guarded by {@link #changes}. Its initial value distinguishes processes. */
    private long version = System.nanoTime();

    /**
     * Creates an idle instance; renewals start with {@link #use}.
     *
     * @param underDaemon whether orders wait for permission through {@link #update}
     */
    public CertificateRenewals(InstantSource clock, boolean underDaemon) {
        this.underDaemon = underDaemon;
        this.clock = clock;
    }

    /**
     * Starts ordering the certificates that are missing or about to expire. Renewals that the
     * previous configuration also required continue uninterrupted.
     *
     * @param contexts the TLS contexts in which new certificates are installed
     */
    public synchronized void use(List<AcmeCertificate> certificates, LoadedTlsContexts contexts) {
        List<CertificateRenewal> previous = new ArrayList<>(renewals);
        List<CertificateRenewal> next = new ArrayList<>();
        for (AcmeCertificate wanted : certificates) {
            next.add(reuseOrStart(previous, wanted, contexts));
        }
        renewals = List.copyOf(next);
        stop(previous);
        changed();
    }

    private CertificateRenewal reuseOrStart(
            List<CertificateRenewal> previous, AcmeCertificate wanted, LoadedTlsContexts contexts) {
        for (int i = 0; i < previous.size(); i++) {
            if (previous.get(i).tryReconfigure(wanted, contexts)) {
                return previous.remove(i);
            }
        }
        CertificateRenewal renewal =
                new CertificateRenewal(
                        wanted,
                        contexts,
                        clock,
                        orderPermits,
                        new SharedOrder(underDaemon, this::changed));
        renewal.start();
        return renewal;
    }

    private void changed() {
        synchronized (changes) {
            version++;
            changes.notifyAll();
        }
    }

    /** Returns the state of the certificates, once its version differs or the time is over. */
    public AcmeReport awaitReport(long knownVersion, Duration timeout) throws InterruptedException {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        long current;
        synchronized (changes) {
            while (version == knownVersion && deadlineNs - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(changes, deadlineNs - System.nanoTime());
            }
            current = version;
        }
        Map<String, AcmeReport.Certificate> certificates = new HashMap<>();
        for (CertificateRenewal renewal : renewals) {
            certificates.put(renewal.id(), renewal.report());
        }
        return new AcmeReport(current, certificates);
    }

    /** Applies the cluster's state of the certificates. */
    public synchronized void update(AcmeUpdate update) {
        for (CertificateRenewal renewal : renewals) {
            AcmeUpdate.Certificate state = update.certificates().get(renewal.id());
            if (state != null) {
                renewal.update(state);
            }
        }
    }

    /** Returns the output of {@code acme status} in the format of HAProxy 3.2. */
    public String status() {
        Instant now = clock.instant();
        StringBuilder out = new StringBuilder(STATUS_HEADER);
        for (CertificateRenewal renewal : renewals) {
            CertificateRenewal.State state = renewal.state();
            out.append(state.certificate().file()).append('\t');
            out.append(state.certificate().authority().name()).append('\t');
            out.append(state.running() ? "Running" : "Scheduled").append('\t');
            out.append(date(state.expires())).append('\t');
            out.append(formatRemaining(now, state.expires())).append('\t');
            out.append(date(state.due())).append('\t');
            out.append(formatRemaining(now, state.due())).append('\n');
        }
        return out.toString();
    }

    private static String date(@Nullable Instant time) {
        return time == null || time.equals(Instant.EPOCH)
                ? "-"
                : time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String formatRemaining(Instant now, @Nullable Instant time) {
        Duration remaining = time == null ? Duration.ZERO : Duration.between(now, time);
        Duration shown = remaining.isNegative() ? Duration.ZERO : remaining;
        return "%dd %dh%02dm%02ds"
                .formatted(
                        shown.toDays(),
                        shown.toHoursPart(),
                        shown.toMinutesPart(),
                        shown.toSecondsPart());
    }

    /** Returns the status of a certificate with that of its order, if it is ordered on schedule. */
    public CertificateStatus withOrder(CertificateStatus loaded) {
        for (CertificateRenewal renewal : renewals) {
            AcmeCertificate wanted = renewal.state().certificate();
            if (wanted.file().equals(loaded.file()) && wanted.scheduled()) {
                return new CertificateStatus(
                        loaded.file(), loaded.fromMs(), loaded.untilMs(), renewal.order());
            }
        }
        return loaded;
    }

    /** Orders at once the certificates that lack a name, or whose last order has failed. */
    public void retry() {
        for (CertificateRenewal renewal : renewals) {
            renewal.retry();
        }
    }

    /** Runs {@code acme renew FILE} and returns the response. */
    public String renew(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "'acme renew' expects a certificate name\n";
        }
        for (CertificateRenewal renewal : renewals) {
            if (renewal.state().certificate().file().equals(arguments.getFirst())) {
                renewal.renewNow();
                return "";
            }
        }
        return "Can't find the certificate '"
                + arguments.getFirst()
                + "' among those with 'acme'!\n";
    }

    @Override
    public synchronized void close() {
        stop(renewals);
    }

    private static void stop(List<CertificateRenewal> unwanted) {
        // Not a method reference, which would load acme4j even when ACME is not configured.
        for (CertificateRenewal renewal : unwanted) {
            renewal.stop();
        }
    }
}
