package io.aplomb.balancer.tls.acme;

import io.aplomb.balancer.model.AcmeCertificate;
import io.aplomb.balancer.tls.LoadedTlsContexts;
import io.aplomb.balancer.tls.LoadedTlsContexts.Validity;
import io.aplomb.balancer.tls.acme.AcmeReport.Challenge;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renews one certificate whenever it is due, on a dedicated virtual thread. */
final class CertificateRenewal {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

    /** Maximum duration of a single wait, so that a system suspend or a clock change is noticed. */
    private static final Duration LONGEST_WAIT = Duration.ofHours(1);

    private final ChallengeResponses responses;
    private final ChallengeResponses responsesForOthers;
    private final SharedOrder shared;
    private final InstantSource clock;
    private final Semaphore orderPermits;
    private final Thread thread;
    private volatile AcmeCertificate certificate;
    private LoadedTlsContexts contexts;
    private RenewalPlan plan;
    private boolean running;

    /** The challenges in {@link #responsesForOthers}. */
    private List<Challenge> answered = List.of();

    /** The cluster's certificate when it was last examined. */
    private @Nullable String stored;

    /**
     * Creates a renewal that has not started yet.
     *
     * @param orderPermits limits the number of concurrent orders
     */
    CertificateRenewal(
            AcmeCertificate certificate,
            LoadedTlsContexts contexts,
            InstantSource clock,
            Semaphore orderPermits,
            SharedOrder shared) {
        this.certificate = certificate;
        this.contexts = contexts;
        this.clock = clock;
        this.orderPermits = orderPermits;
        this.responses =
                new ChallengeResponses(certificate.authority().tokens(), contexts.challenges());
        this.responsesForOthers =
                new ChallengeResponses(certificate.authority().tokens(), contexts.challenges());
        this.shared = shared;
        this.plan = firstPlan(contexts);
        this.thread = Thread.ofVirtual().name("acme " + certificate.file()).unstarted(this::run);
    }

    /**
     * Snapshot for {@code acme status}.
     *
     * @param expires null if there is no certificate yet
     */
    record State(
            AcmeCertificate certificate, boolean running, @Nullable Instant expires, Instant due) {}

    /**
     * Moves this renewal to a new configuration if that requests the same certificate and has
     * loaded the same one. The current backoff or order continues. Returns whether the renewal was
     * moved.
     */
    synchronized boolean tryReconfigure(AcmeCertificate wanted, LoadedTlsContexts newer) {
        boolean compatible =
                wanted.file().equals(certificate.file())
                        && wanted.domains().equals(certificate.domains())
                        && wanted.authority()
                                .directory()
                                .equals(certificate.authority().directory())
                        && firstPlan(newer).until().equals(plan.until())
                        && responses.moveTo(wanted.authority().tokens(), newer.challenges())
                        && responsesForOthers.moveTo(
                                wanted.authority().tokens(), newer.challenges());
        if (compatible) {
            certificate = wanted;
            contexts = newer;
        }
        return compatible;
    }

    void start() {
        thread.start();
    }

    void stop() {
        thread.interrupt();
        responsesForOthers.withdraw();
    }

    synchronized State state() {
        Validity validity = contexts.validity(certificate.file());
        return new State(
                certificate, running, validity == null ? null : validity.until(), plan.due());
    }

    /** Orders a certificate immediately, regardless of the schedule. */
    synchronized void renewNow() {
        plan = plan.dueNow();
        notifyAll();
    }

    String id() {
        return AcmeReport.idOf(certificate);
    }

    synchronized AcmeReport.Certificate report() {
        return shared.report(answered.stream().map(Challenge::id).collect(Collectors.toSet()));
    }

    /** Installs the cluster's certificate if it is newer, and answers the others' challenges. */
    synchronized void update(AcmeUpdate.Certificate update) {
        String pem = update.stored();
        try {
            if (!answered.equals(update.challenges())) {
                answer(update.challenges());
            }
            if (pem != null && !pem.equals(stored)) {
                stored = pem;
                adopt(pem);
            }
        } catch (IOException | GeneralSecurityException | RuntimeException failed) {
            LOG.warn(
                    "{}: the cluster's certificate or challenge cannot be used: {}",
                    certificate.file(),
                    reason(failed));
        }
        shared.update(update);
    }

    private synchronized void answer(List<Challenge> challenges)
            throws IOException, GeneralSecurityException {
        responsesForOthers.withdraw();
        answered = challenges;
        shared.answersChanged();
        for (Challenge challenge : challenges) {
            responsesForOthers.publish(certificate.authority().challenge(), challenge);
        }
    }

    private synchronized void adopt(String pem) throws IOException, GeneralSecurityException {
        if (contexts.isSupersededBy(certificate, pem)) {
            install(pem);
            shared.supersede();
            LOG.info("{}: the cluster's certificate is in use", certificate.file());
        }
    }

    private RenewalPlan firstPlan(LoadedTlsContexts loaded) {
        return loaded.covers(certificate.file(), certificate.domains())
                ? planned(loaded)
                : RenewalPlan.first();
    }

    private RenewalPlan planned(LoadedTlsContexts loaded) {
        Validity validity = loaded.validity(certificate.file());
        return validity == null
                ? RenewalPlan.first()
                : RenewalPlan.of(validity.from(), validity.until());
    }

    private void run() {
        try {
            while (true) {
                awaitDue();
                orderPermits.acquire();
                try {
                    shared.begin();
                    if (isStillDue()) {
                        attempt();
                    }
                } finally {
                    shared.end();
                    orderPermits.release();
                }
            }
        } catch (InterruptedException stopped) {
            // The certificate is no longer configured, or the process is shutting down.
        }
    }

    private synchronized void awaitDue() throws InterruptedException {
        Duration remaining = Duration.between(clock.instant(), plan.due());
        while (remaining.isPositive()) {
            wait(Math.min(remaining.toMillis() + 1, LONGEST_WAIT.toMillis()));
            remaining = Duration.between(clock.instant(), plan.due());
        }
        running = true;
    }

    /** Returns false if the cluster's certificate has arrived in the meantime. */
    private synchronized boolean isStillDue() {
        running = !plan.due().isAfter(clock.instant());
        return running;
    }

    private void attempt() throws InterruptedException {
        String file = certificate.file();
        try {
            LOG.info("{}: asking {} for a certificate", file, certificate.authority().name());
            String pem = new CertificateOrder(certificate, responses, shared).place();
            install(pem);
            shared.offer(pem);
            LOG.info("{}: a new certificate is in use", file);
        } catch (AcmeException | IOException | GeneralSecurityException | RuntimeException failed) {
            Instant retryAfter =
                    failed instanceof AcmeRateLimitedException limited
                            ? limited.getRetryAfter().orElse(null)
                            : null;
            finishAttempt(failed(retryAfter));
            LOG.warn(
                    "{}: no new certificate, the next try is at {}: {}",
                    file,
                    state().due(),
                    reason(failed));
        }
    }

    private synchronized void install(String pem) throws IOException, GeneralSecurityException {
        contexts.renew(certificate.file(), pem);
        finishAttempt(planned(contexts).issuedAt(clock.instant()));
    }

    private static String reason(Throwable failed) {
        Throwable cause = failed.getCause();
        String text = String.valueOf(failed.getMessage());
        return cause == null || text.contains(String.valueOf(cause.getMessage()))
                ? text
                : text + ": " + cause;
    }

    private synchronized RenewalPlan failed(@Nullable Instant retryAfter) {
        return plan.failed(clock.instant(), retryAfter);
    }

    private synchronized void finishAttempt(RenewalPlan next) {
        plan = next;
        running = false;
    }
}
