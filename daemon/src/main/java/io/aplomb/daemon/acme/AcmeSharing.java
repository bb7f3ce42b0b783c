package io.aplomb.daemon.acme;

import io.aplomb.balancer.service.DataPlane;
import io.aplomb.balancer.tls.acme.AcmeReport;
import io.aplomb.balancer.tls.acme.AcmeUpdate;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.pki.SecretCipher;
import io.aplomb.host.time.Pauses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The link between the ACME orders of this machine's balancer and the cluster. After each change on
 * either side, it commits the balancer's state and sends the balancer that of the cluster. It keeps
 * no state of its own, so the daemon can restart at any point. Without a running node, it permits
 * every order. Thread-safe.
 */
public final class AcmeSharing implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.acme");

    /** The interval at which a new node or configuration is noticed, and a failure is retried. */
    private static final Duration SCAN_PERIOD = Duration.ofSeconds(2);

    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(10);

    /** Limits the commits that a data plane can cause. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    private final Path state;
    private final Supplier<Optional<ClusterNode>> node;
    private final Supplier<Optional<DataPlane>> balancer;
    private final Semaphore changed = new Semaphore(0);
    private final List<Thread> threads =
            List.of(
                    Thread.ofVirtual().name("acme-reports").unstarted(this::watchBalancer),
                    Thread.ofVirtual().name("acme-sharing").unstarted(this::share));

    /** Used by the sharing thread only. */
    private @Nullable Follower follower;

    /** The subscription to one node. */
    private final class Follower {
        private final ClusterNode followed;
        private final ClusterNode.Subscription subscription;

        /** Null until the node has caught up; before that, its state may be an old snapshot. */
        private volatile @Nullable ClusterState seen;

        Follower(ClusterNode followed) {
            this.followed = followed;
            this.subscription = followed.subscribeState(this::applied);
        }

        private void applied(ClusterState now) {
            ClusterState before = seen;
            seen = now;
            if (before == null
                    || !before.secrets().equals(now.secrets())
                    || now.membership().members().stream()
                            .anyMatch(each -> before.isUp(each.name()) != now.isUp(each.name()))) {
                changed.release();
            }
        }
    }

    /**
     * Creates an instance that has not started yet.
     *
     * @param state the state directory, which has the key of the secrets
     * @param balancer the data plane that has ACME certificates, if there is one
     */
    public AcmeSharing(
            Path state,
            Supplier<Optional<ClusterNode>> node,
            Supplier<Optional<DataPlane>> balancer) {
        this.state = state;
        this.node = node;
        this.balancer = balancer;
    }

    /** Starts the threads, which are idle while no ACME certificate is configured. */
    public void start() {
        threads.forEach(Thread::start);
    }

    private void watchBalancer() {
        long version = AcmeReport.EMPTY.version();
        try {
            while (true) {
                long known = version;
                version = report(known, REPORT_TIMEOUT).version();
                if (version != known) {
                    changed.release();
                }
                Thread.sleep(
                        version == AcmeReport.EMPTY.version()
                                ? Pauses.aligned(SCAN_PERIOD)
                                : MIN_INTERVAL);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** A balancer that does not answer has no certificates, so the others do not wait for it. */
    private AcmeReport report(long knownVersion, Duration timeout) {
        Optional<DataPlane> plane = balancer.get();
        try {
            return plane.isEmpty()
                    ? AcmeReport.EMPTY
                    : plane.get().awaitAcmeReport(knownVersion, timeout);
        } catch (IOException unavailable) {
            LOG.debug("no ACME report: {}", unavailable.getMessage());
            return AcmeReport.EMPTY;
        }
    }

    private void share() {
        String lastFailure = "";
        try {
            while (true) {
                boolean due =
                        changed.tryAcquire(
                                Pauses.aligned(SCAN_PERIOD).toMillis(), TimeUnit.MILLISECONDS);
                changed.drainPermits();
                if (followNode() || due || !lastFailure.isEmpty()) {
                    lastFailure = tryExchange(lastFailure);
                    Thread.sleep(MIN_INTERVAL);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the reason for a failure, or an empty text. A repeated one is not logged again. */
    private String tryExchange(String lastFailure) throws InterruptedException {
        try {
            exchange();
            return "";
        } catch (IOException | RuntimeException failed) {
            String reason = failed instanceof IOException ? "" + failed.getMessage() : "" + failed;
            if (!reason.equals(lastFailure)) {
                LOG.warn("ACME certificates cannot be shared at the moment: {}", reason);
            }
            return reason;
        }
    }

    /** Subscribes to the running node, and returns whether that is another one than before. */
    private boolean followNode() {
        Optional<ClusterNode> now = node.get();
        Follower before = follower;
        if (now.equals(Optional.ofNullable(before).map(each -> each.followed))) {
            return false;
        }
        if (before != null) {
            before.subscription.close();
        }
        follower = now.map(Follower::new).orElse(null);
        return true;
    }

    private void exchange() throws IOException, InterruptedException {
        AcmeReport report = report(AcmeReport.EMPTY.version(), Duration.ZERO);
        Follower current = follower;
        if (current == null) {
            OrderElection alone = OrderElection.alone(report);
            send(report, id -> alone.update(id, null));
        } else if (current.seen != null
                && (!report.certificates().isEmpty() || AcmeStore.hasState(current.followed))) {
            exchange(report, new AcmeStore(current.followed, SecretCipher.load(state)));
        }
    }

    /** A certificate is committed before its claim ends, so the next claimant finds it. */
    private void exchange(AcmeReport report, AcmeStore store)
            throws IOException, InterruptedException {
        for (Map.Entry<String, AcmeReport.Certificate> each : report.certificates().entrySet()) {
            String issued = each.getValue().issued();
            if (issued != null) {
                store.storeCertificate(each.getKey(), issued);
            }
        }
        store.publish(store.election(store.node().state()).publish(report));
        ClusterState now = store.node().state();
        OrderElection election = store.election(now);
        send(report, id -> election.update(id, store.certificate(now, id)));
    }

    private void send(AcmeReport report, Function<String, AcmeUpdate.Certificate> update)
            throws IOException {
        Map<String, AcmeUpdate.Certificate> certificates = new HashMap<>();
        report.certificates().keySet().forEach(id -> certificates.put(id, update.apply(id)));
        Optional<DataPlane> plane = balancer.get();
        if (plane.isPresent() && !certificates.isEmpty()) {
            plane.get().updateAcme(new AcmeUpdate(certificates));
        }
    }

    /** Interrupts the work in progress, which the next daemon continues. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
