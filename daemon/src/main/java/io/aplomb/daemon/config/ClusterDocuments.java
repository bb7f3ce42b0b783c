package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.cluster.document.Documents;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.NodeFiles;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Pauses;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's part of the configuration documents. While a node is running, one thread keeps this
 * machine's files in line with the replicated store, and another lets the leader fail the steps of
 * machines that do not report. Thread-safe.
 */
public final class ClusterDocuments implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.documents");

    /** The interval at which new and edited files are noticed. Commits are acted on at once. */
    private static final long SCAN_MS = 10_000;

    private static final Duration SUPERVISE_INTERVAL = Duration.ofSeconds(1);

    private final String name;
    private final StateDirectory state;
    private final LocalFiles files;
    private final Semaphore changed = new Semaphore(0);
    private final RolloutSupervisor supervisor = new RolloutSupervisor(Ticker.SYSTEM);
    private final List<Thread> threads;

    private final Supplier<Optional<ClusterNode>> node;
    private @Nullable Follower follower; // guarded by this

    /** The subscription to one node. */
    private final class Follower {
        private final ClusterDocumentStore store;
        private final ClusterNode.Subscription subscription;

        /** Null until the node has caught up; before that, its state may be an old snapshot. */
        private volatile @Nullable Documents seen;

        Follower(ClusterNode node) {
            this.store = new ClusterDocumentStore(node);
            this.subscription = node.subscribeState(this::applied);
        }

        private void applied(ClusterState now) {
            boolean usable = now.clusterVersion().number() >= ClusterVersion.SHARED_STATE;
            if (usable && !now.documents().equals(seen)) {
                seen = now.documents();
                changed.release();
            }
        }
    }

    /**
     * Creates an instance.
     *
     * @param environment locates the processes and the directory of the records
     */
    public ClusterDocuments(
            String name,
            StateDirectory state,
            Map<String, String> environment,
            Supplier<Optional<ClusterNode>> node)
            throws IOException {
        this.name = name;
        this.state = state;
        this.node = node;
        this.files = ConfiguredProcesses.files(environment);
        this.threads =
                List.of(
                        Thread.ofVirtual()
                                .name("documents")
                                .unstarted(() -> repeat(this::reconcile)),
                        Thread.ofVirtual()
                                .name("rollouts")
                                .unstarted(() -> repeat(this::supervise)));
    }

    /** Lets rollouts start and stop the components of the configuration directory. */
    public void host(ConfigDirectory directory) {
        files.host(directory);
    }

    /** Starts the threads, which are idle while no node is running. */
    public void start() {
        threads.forEach(Thread::start);
    }

    /** Returns the store of the running node, or null if there is none that has caught up. */
    private synchronized @Nullable ClusterDocumentStore running() {
        ClusterNode now = node.get().orElse(null);
        if (follower != null && !follower.store.node().equals(now)) {
            follower.subscription.close();
            follower = null;
        }
        if (follower == null && now != null) {
            follower = new Follower(now);
        }
        return follower == null || follower.seen == null ? null : follower.store;
    }

    /** Adds the handlers of {@link ConfigRpc}, in place of those for a machine without a daemon. */
    public void addHandlers(Operations operations) {
        ConfigRpc.addHandlers(
                operations,
                () -> new LocalDocuments(name, files, this::store, InstantSource.system()));
    }

    /**
     * Rolls a text out to all members that have a file, and waits for the result.
     *
     * @throws IOException if it is refused or reverted
     */
    public void replace(String document, String text, String author) throws IOException {
        ClusterState now =
                node.get().orElseThrow(() -> new IOException("the node is not running")).state();
        List<String> machines =
                now.documents().find(document).stream()
                        .flatMap(found -> found.current().texts().keySet().stream())
                        .filter(machine -> now.membership().find(machine).isPresent())
                        .toList();
        ChangeRequest request =
                new ChangeRequest(
                        text,
                        0,
                        new ChangeRequest.Targets(machines, List.of()),
                        new ChangeRequest.Options(0, false, ChangeRequest.Options.DEFAULT_WATCH_MS),
                        author,
                        "");
        ActionOutcome outcome =
                ConfigDocuments.change(
                        new LocalDocuments(name, files, this::store, InstantSource.system()),
                        document,
                        request,
                        _ -> {});
        if (!outcome.done()) {
            throw new IOException(outcome.text());
        }
    }

    private DocumentStore store() throws IOException {
        DocumentStore running = running();
        return running != null ? running : withoutNode(name, state, files);
    }

    /** Returns the machine's own store, unless it is in a cluster. */
    static DocumentStore withoutNode(String name, StateDirectory state, LocalFiles files)
            throws IOException {
        if (new NodeFiles(state.path()).membership().isPresent()) {
            throw new IOException(
                    "the node has not reached its cluster, or not every member has been online yet");
        }
        return files.ownStore(name);
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private static void repeat(Task task) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                task.run();
            } catch (InterruptedException closed) {
                return;
            } catch (IOException unavailable) {
                LOG.debug("cannot use the store: {}", unavailable.getMessage());
            } catch (RuntimeException defect) {
                LOG.error("internal error in the configuration documents", defect);
            }
        }
    }

    private void reconcile() throws IOException, InterruptedException {
        changed.tryAcquire(SCAN_MS, TimeUnit.MILLISECONDS);
        changed.drainPermits();
        DocumentStore running = running();
        if (running != null) {
            files.reconcile(running);
        }
    }

    private void supervise() throws IOException, InterruptedException {
        Thread.sleep(Pauses.aligned(SUPERVISE_INTERVAL));
        ClusterDocumentStore running = running();
        if (running != null) {
            supervisor.supervise(running, running.self().equals(running.node().state().leader()));
        }
    }

    /** Interrupts the work in progress, which the next daemon continues. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
