package io.aplomb.balancer.tls.acme;

import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.balancer.model.AcmeCertificate;
import io.aplomb.balancer.tls.LoadedTlsContexts;
import io.aplomb.balancer.tls.LoadedTlsContexts.Validity;
import io.aplomb.balancer.tls.acme.AcmeReport.Challenge;
import io.aplomb.host.security.Pem;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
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

    /** The authority's text becomes a part of the status. */
    private static final int MAX_REASON_CHARS = 1_000;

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

    /** Why the last attempt has not given a certificate for all names, or an empty text. */
    private String failure = "";

    private Instant ended = Instant.EPOCH;

    /** Whether {@code acme renew} has asked for an order, which then needs no schedule. */
    private boolean requested;

    /** When to ask the authority for its {@link RenewalWindow}. */
    private Instant windowDue = Instant.EPOCH;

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
            notifyAll(); // The scheduler may have been turned on.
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
        requested = true;
        notifyAll();
    }

    /** Ends the pause after a failure. */
    synchronized void retry() {
        if (!order().isComplete()) {
            plan = plan.withoutPause();
            notifyAll();
        }
    }

    synchronized ProxyStatus.CertificateOrder order() {
        List<String> missing = new ArrayList<>(certificate.domains());
        missing.removeAll(coverage(issued()).names());
        return new ProxyStatus.CertificateOrder(
                certificate.domains(),
                missing,
                failure,
                ended.toEpochMilli(),
                plan.due().toEpochMilli());
    }

    private NameCoverage coverage(@Nullable X509Certificate subject) {
        return subject == null
                ? NameCoverage.NONE
                : new NameCoverage(
                        LoadedTlsContexts.covered(subject, certificate.domains()),
                        subject.getNotBefore().toInstant(),
                        subject.getNotAfter().toInstant());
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
        X509Certificate offered = Pem.certificate(pem);
        if (!offered.equals(issued())
                && coverage(issued()).isSupersededBy(coverage(offered), clock.instant())) {
            install(pem, "");
            shared.supersede();
            LOG.info("{}: the cluster's certificate is in use", certificate.file());
        }
    }

    private RenewalPlan firstPlan(LoadedTlsContexts loaded) {
        return coverage(loaded.issued(certificate.file())).names().equals(certificate.domains())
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
                while (!awaitDue()) {
                    requestWindow();
                }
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

    /** Waits until an order is due, and returns true, or until the window is, and returns false. */
    private synchronized boolean awaitDue() throws InterruptedException {
        while (!certificate.scheduled() && !requested) {
            wait();
        }
        for (Instant now = clock.instant(); plan.due().isAfter(now); now = clock.instant()) {
            if (!windowDue.isAfter(now)) {
                windowDue = now.plus(RenewalWindow.USUAL_INTERVAL);
                return false;
            }
            Instant next = windowDue.isBefore(plan.due()) ? windowDue : plan.due();
            wait(Math.min(Duration.between(now, next).toMillis() + 1, LONGEST_WAIT.toMillis()));
        }
        running = true;
        return true;
    }

    /** Asks for the renewal window. Without an answer, the schedule stays as it is. */
    private void requestWindow() throws InterruptedException {
        X509Certificate own = issued();
        if (own == null) {
            return;
        }
        try {
            AuthoritySession.with(
                            certificate.authority(), session -> RenewalWindow.request(session, own))
                    .ifPresent(window -> follow(window, own));
        } catch (AcmeException | IOException | GeneralSecurityException | RuntimeException failed) {
            LOG.info(
                    "{}: the authority has named no renewal window: {}",
                    certificate.file(),
                    reason(failed));
        }
    }

    private synchronized void follow(RenewalWindow window, X509Certificate subject) {
        if (subject.equals(issued())) { // The cluster's certificate may have arrived meanwhile.
            Instant before = plan.due();
            plan = plan.suggesting(window.timeFor(subject.getSerialNumber()));
            windowDue = window.nextRequest(clock.instant());
            if (plan.due().isBefore(before)) {
                LOG.info(
                        "{}: the authority advances the renewal to {}",
                        certificate.file(),
                        plan.due());
            }
        }
    }

    private synchronized @Nullable X509Certificate issued() {
        return contexts.issued(certificate.file());
    }

    private synchronized @Nullable X509Certificate replaced() {
        return plan.suggested() == null ? null : issued();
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
            CertificateOrder.Result result =
                    new CertificateOrder(certificate, responses, shared, replaced())
                            .place(this::needsOrderFor);
            String pem = result.pem();
            if (pem == null) {
                fail(result.failure(), null);
            } else {
                install(pem, result.failure());
                shared.offer(pem);
                LOG.info("{}: a new certificate is in use", file);
            }
        } catch (AcmeException | IOException | GeneralSecurityException | RuntimeException failed) {
            Instant retryAfter =
                    failed instanceof AcmeRateLimitedException limited
                            ? limited.getRetryAfter().orElse(null)
                            : null;
            fail(reason(failed), retryAfter);
        }
        if (!order().failure().isEmpty()) {
            LOG.warn(
                    "{}: no new certificate for all names, the next try is at {}: {}",
                    file,
                    state().due(),
                    order().failure());
        }
    }

    private synchronized boolean needsOrderFor(List<String> proved) {
        Instant now = clock.instant();
        boolean due = !planned(contexts).suggesting(plan.suggested()).due().isAfter(now);
        return coverage(issued()).needsOrderFor(proved, due, now);
    }

    /** A certificate that lacks a name is used, and the attempts go on. */
    private synchronized void install(String pem, String reason)
            throws IOException, GeneralSecurityException {
        contexts.renew(certificate.file(), pem);
        finishAttempt(
                order().missing().isEmpty()
                        ? planned(contexts).issuedAt(clock.instant())
                        : RenewalPlan.first().failed(clock.instant(), null),
                reason);
        // An authority that wanted every new certificate replaced would cause a flood of orders.
        windowDue = clock.instant().plus(RenewalWindow.USUAL_INTERVAL);
    }

    private static String reason(Throwable failed) {
        Throwable cause = failed.getCause();
        String text = String.valueOf(failed.getMessage());
        return cause == null || text.contains(String.valueOf(cause.getMessage()))
                ? text
                : text + ": " + cause;
    }

    private synchronized void fail(String reason, @Nullable Instant retryAfter) {
        finishAttempt(plan.failed(clock.instant(), retryAfter), reason);
    }

    private synchronized void finishAttempt(RenewalPlan next, String reason) {
        plan = next;
        String line = reason.replaceAll("\\s+", " ");
        failure = line.substring(0, Math.min(line.length(), MAX_REASON_CHARS));
        ended = clock.instant();
        requested = false;
        running = false;
    }
}
