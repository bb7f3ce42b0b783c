package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.VersionRange;
import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.cluster.pki.ClusterTls;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.cluster.store.ReplicatedStateMachine;
import io.aplomb.cluster.store.Store;
import io.aplomb.cluster.store.StoreIdentity;
import io.aplomb.cluster.store.StoreListener;
import io.aplomb.cluster.store.StoreSettings;
import io.aplomb.cluster.store.StoreTimings;
import io.aplomb.cluster.store.StoreTls;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.linux.Disks;
import io.aplomb.linux.SystemError;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Manages this node's on-disk store: initializes it once, opens it on later starts, and rebuilds it
 * when the node continues alone. Not thread-safe.
 */
final class LocalStore {
    /** Free space needed to reopen the store: more than the log allocates at a time. */
    private static final int REQUIRED_BYTES = 512 << 10;

    private final NodeFiles files;
    private final StoreSettings settings;
    private final String identity;
    private final SpaceReserve reserve;

    /**
     * Creates an instance.
     *
     * @param me this node's membership entry
     * @param trusted decides which holders of a cluster certificate may connect
     */
    LocalStore(
            NodeFiles files,
            String cluster,
            Member me,
            NodeCertificateRenewal renewal,
            NodeSettings settings,
            Predicate<NodeSubject> trusted) {
        this.files = files;
        this.settings = settings(files.state(), cluster, me, renewal, settings, trusted);
        this.identity = me.identity();
        this.reserve = new SpaceReserve(files.store());
    }

    static StoreSettings settings(
            Path state,
            String cluster,
            Member me,
            NodeCertificateRenewal renewal,
            NodeSettings settings,
            Predicate<NodeSubject> trusted) {
        ClusterIdentity identity = renewal.identity();
        return new StoreSettings(
                new NodeFiles(state).store(),
                cluster,
                MembershipConversions.storeMember(me),
                new InetSocketAddress(me.addresses().getFirst(), me.storePort()),
                new StoreTls(
                        identity.key(),
                        renewal::certificate,
                        identity.authority(),
                        ClusterTls.trustManager(identity, trusted, InstantSource.system()),
                        trusted),
                settings.store(),
                Map.of());
    }

    /**
     * Returns the membership according to the disk. If the process crashed between rebuilding the
     * store and recording that it is alone, the outdated membership file is corrected.
     */
    static Optional<Membership> membership(NodeFiles files, String self) throws IOException {
        Optional<Membership> known = files.membership();
        long generation = Store.identity(files.store()).map(StoreIdentity::generation).orElse(0L);
        if (known.isEmpty() || generation <= known.get().generation()) {
            return known;
        }
        Membership alone = NodeRejoins.alone(known.get(), self, generation);
        files.write(alone);
        return Optional.of(alone);
    }

    /**
     * Opens the store, initializing it on first use. Fails if a store that was initialized is
     * missing, because a node that has lost its log could undo committed entries with its vote.
     */
    Store open(Membership membership, ReplicatedStateMachine stateMachine, StoreListener listener)
            throws IOException {
        Store store;
        if (Store.identity(files.store()).isPresent()) {
            if (files.store().toFile().getUsableSpace() < REQUIRED_BYTES) {
                reserve.release();
            }
            store = Store.open(settings, stateMachine, listener);
        } else if (files.initializedIdentity().equals(Optional.of(identity))) {
            throw new IOException(
                    ("%s is missing, so this node has lost committed data and must not"
                                    + " vote. Join again with an empty store: aplomb cluster join"
                                    + " MEMBER --force. If there is no other node: aplomb"
                                    + " cluster destroy, then setup")
                            .formatted(files.store()));
        } else if (identity.indexOf('/') >= 0) {
            store = Store.join(settings, membership.generation(), stateMachine, listener);
        } else {
            store =
                    Store.bootstrap(
                            settings,
                            MembershipConversions.store(membership),
                            stateMachine,
                            listener);
        }
        files.markInitialized(identity);
        return store;
    }

    /** See {@link SpaceReserve#adjust}. Any thread may call it. */
    void adjustReserve() {
        reserve.adjust();
    }

    StoreTimings timings() {
        return settings.timings();
    }

    /**
     * Returns whether the store's disk is read-only or reports errors. A full disk does neither.
     */
    boolean hasDiskFailed() {
        return Disks.refusesWrites(files.store(), false);
    }

    /**
     * Verifies that the store's disk accepts writes. A store that is opened on a full disk could
     * win an election and then fail again. A full disk first gets a piece of the reserve.
     */
    void checkWritable() throws IOException {
        if (files.store().toFile().getUsableSpace() < 2L * REQUIRED_BYTES) {
            reserve.release();
        }
        Path probe = files.store().resolve("write-test");
        try {
            AtomicFile.writeSecret(probe, new byte[REQUIRED_BYTES]);
            Files.delete(probe);
        } catch (IOException failed) {
            throw new IOException(
                    "%s is not writable (%s). Free some disk space or replace the disk."
                            .formatted(files.store(), reason(failed)),
                    failed);
        }
    }

    /** Returns the cause of a failure without file names, which differ between attempts. */
    private static String reason(IOException failed) {
        String reason =
                failed instanceof FileSystemException file ? file.getReason() : failed.getMessage();
        return SystemError.of(failed)
                .map(SystemError::text)
                .orElse(reason == null ? failed.getClass().getSimpleName() : reason);
    }

    /**
     * Makes this node the only voter, keeping all its data. The store must be closed.
     *
     * @param known the membership to use if nothing has been committed yet
     */
    Membership continueAlone(Membership known) throws IOException {
        ReplicatedClusterState.Replica all =
                new ReplicatedClusterState(known, VersionRange.SUPPORTED, _ -> {}).newReplica();
        long generation = Store.rebuild(settings, all).generation();
        // The rebuilt state may include entries that this node had not applied yet.
        Membership alone =
                NodeRejoins.alone(all.state().membership(), settings.self().name(), generation);
        files.write(alone);
        return alone;
    }
}
