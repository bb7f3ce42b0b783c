package io.aplomb.balancer.tls.acme;

import io.aplomb.balancer.tls.acme.AcmeReport.Challenge;
import io.aplomb.balancer.tls.acme.AcmeReport.Phase;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The orders of one certificate as the cluster sees them. An order waits for permission, and each
 * of its challenges waits for the other balancers. Both waits are bounded, so that a certificate is
 * also renewed without a daemon or a quorum. Thread-safe.
 */
final class SharedOrder {

    /** Longer than another balancer's order normally takes. */
    private static final Duration PERMISSION_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration CHALLENGE_TIMEOUT = Duration.ofSeconds(30);

    private final boolean underDaemon;
    private final Runnable onChange;
    private Phase phase = Phase.IDLE;
    private @Nullable Challenge challenge;
    private @Nullable String answeredByAll;
    private @Nullable String issued;

    /**
     * @param underDaemon if false, nothing waits
     * @param onChange called after the {@link #report} has changed; must not block
     */
    SharedOrder(boolean underDaemon, Runnable onChange) {
        this.underDaemon = underDaemon;
        this.onChange = onChange;
    }

    synchronized AcmeReport.Certificate report(Set<String> answered) {
        return new AcmeReport.Certificate(phase, challenge, answered, issued);
    }

    /** Waits until this balancer may order, or {@link #supersede} makes that unnecessary. */
    synchronized void begin() throws InterruptedException {
        enter(Phase.WAITING);
        await(() -> phase != Phase.WAITING, PERMISSION_TIMEOUT);
        enter(Phase.ORDERING);
    }

    /** Publishes a challenge, and waits until the other balancers answer it too. */
    synchronized void publish(Challenge pending) throws InterruptedException {
        challenge = pending;
        onChange.run();
        String id = pending.id();
        await(() -> id.equals(answeredByAll), CHALLENGE_TIMEOUT);
    }

    /** Offers a new certificate to the cluster. */
    synchronized void offer(String pem) {
        issued = pem;
        onChange.run();
    }

    /** Records that the challenges which this balancer answers for others have changed. */
    void answersChanged() {
        onChange.run();
    }

    synchronized void end() {
        challenge = null;
        enter(Phase.IDLE);
    }

    /** Records that the cluster's certificate has been installed. */
    synchronized void supersede() {
        issued = null;
        enter(phase == Phase.WAITING ? Phase.IDLE : phase);
    }

    synchronized void update(AcmeUpdate.Certificate update) {
        answeredByAll = update.answeredByAll();
        notifyAll();
        if (issued != null && issued.equals(update.stored())) {
            issued = null;
            onChange.run();
        }
        if (phase == Phase.WAITING && update.mayOrder()) {
            enter(Phase.ORDERING);
        }
    }

    private synchronized void enter(Phase next) {
        phase = next;
        notifyAll();
        onChange.run();
    }

    private synchronized void await(BooleanSupplier condition, Duration timeout)
            throws InterruptedException {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (underDaemon && !condition.getAsBoolean() && deadlineNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
        }
    }
}
