package io.aplomb.cluster.node;

import io.aplomb.cluster.store.Member;
import io.aplomb.cluster.store.Store;
import io.aplomb.cluster.store.StoreStatus;
import io.aplomb.host.time.Pauses;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs the {@linkplain Store#check periodic check} of the store, and reports failures and the loss
 * of the quorum. A store is stuck if its checks fail and it applies nothing, although a majority of
 * the voters is reachable and accepts connections. This covers deadlocks, hung disks and internal
 * errors alike.
 *
 * <p>{@link #probe}, {@link #outOfService} and {@link #pause} are for one thread. The other methods
 * are thread-safe.
 */
final class StoreMonitor {
    /** Pause after a failed check, which fails immediately while the store is being replaced. */
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    private final Duration timeout;
    private final StoreSupervisor.Owner owner;
    private final LeaderContact contact;

    /** The failure that was reported last, or empty if the store has worked since. */
    private final AtomicReference<String> reported = new AtomicReference<>("");

    private volatile String remoteProblem = "";
    private boolean succeeded;
    private boolean quorumLost;

    /**
     * Creates a monitor.
     *
     * @param timeout the store's deadline for a command
     */
    StoreMonitor(Duration timeout, StoreSupervisor.Owner owner) {
        this.timeout = timeout;
        this.owner = owner;
        this.contact = new LeaderContact(timeout);
    }

    boolean hasLeaderContact() {
        return contact.hasContact(System.nanoTime());
    }

    /** Returns which other nodes' stores prevent a quorum, or the empty string. */
    String remoteProblem() {
        return remoteProblem;
    }

    /** Returns the time until the next check. Two checks fit into one timeout. */
    Duration pause() {
        return succeeded ? Pauses.aligned(timeout.multipliedBy(2).dividedBy(5)) : RETRY_PAUSE;
    }

    /** Reports a failure of the local store, unless it repeats the previous one. */
    void reportFailure(String description) {
        if (!reported.getAndSet(description).equals(description)) {
            owner.storeChanged(false, description);
        }
    }

    /** Records that no check can be tried, because the local store has failed. */
    void outOfService(String description) {
        failed(true, description);
    }

    /** Waits for a check of the store, and returns the reason if the store is stuck. */
    Optional<String> probe(CompletableFuture<?> check, Store store) {
        long appliedBefore = store.status().appliedIndex();
        // The store's own deadline depends on a thread that may be stuck too.
        if (check.handle((_, failure) -> failure == null)
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join()) {
            succeeded();
            return Optional.empty();
        }
        diagnose(store, appliedBefore);
        if (!contact.isStuck(System.nanoTime())) {
            return Optional.empty();
        }
        contact.backOff();
        return Optional.of("it commits nothing although a majority of the voters is reachable");
    }

    private void succeeded() {
        contact.succeeded(System.nanoTime());
        succeeded = true;
        remoteProblem = "";
        if (!reported.getAndSet("").isEmpty()) {
            owner.storeChanged(true, "the store on this node works again");
        }
        if (quorumLost) {
            quorumLost = false;
            owner.quorumChanged(true, "a majority of the voters is available again");
        }
    }

    private void diagnose(Store store, long appliedBefore) {
        StoreStatus status = store.status();
        String self = store.identity().self().name();
        int voters = status.members().voters().size();
        int quorum = voters / 2 + 1;
        List<String> reachable =
                status.members().voters().stream()
                        .map(Member::name)
                        .filter(name -> name.equals(self) || owner.isReachable(name))
                        .toList();
        List<String> refusing =
                store.refusingVoters().stream().filter(reachable::contains).toList();
        boolean lacksMajority = reachable.size() - refusing.size() < quorum;
        String description = "no leader responds";
        if (reachable.size() < quorum) {
            description =
                    "%d of %d voters are reachable, %d are needed"
                            .formatted(reachable.size(), voters, quorum);
        } else if (lacksMajority) {
            description =
                    ("the daemon on %s is running but its store does not accept connections;"
                                    + " run aplomb status there")
                            .formatted(String.join(", ", refusing));
        }
        remoteProblem = lacksMajority && reachable.size() >= quorum ? description : "";
        failed(
                lacksMajority || owner.isExcluded() || status.appliedIndex() > appliedBefore,
                description);
    }

    private void failed(boolean explained, String description) {
        long nowNs = System.nanoTime();
        contact.failed(nowNs, explained);
        succeeded = false;
        if (!quorumLost && contact.isQuorumLost(nowNs)) {
            quorumLost = true;
            owner.quorumChanged(false, description);
        }
    }
}
