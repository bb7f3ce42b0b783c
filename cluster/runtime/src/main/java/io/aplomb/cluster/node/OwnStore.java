package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.cluster.pki.ClusterTls;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.cluster.store.Store;
import io.aplomb.cluster.store.StoreIdentity;
import io.aplomb.cluster.store.StoreListener;
import io.aplomb.cluster.store.StoreSettings;
import io.aplomb.cluster.store.StoreTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The store of a node on its disk: begun once, opened from then on, and made anew when the cluster
 * goes on with this node alone. For one thread at a time.
 */
final class OwnStore {
    private final NodeFiles files;
    private final StoreSettings settings;
    private final String identity;

    /**
     * @param me this node among the members
     * @param trusted which machines with a certificate of the cluster may talk to it
     */
    OwnStore(
            NodeFiles files,
            String cluster,
            Member me,
            Renewal renewal,
            NodeSettings settings,
            Predicate<NodeSubject> trusted) {
        this.files = files;
        this.settings = settings(files.state(), cluster, me, renewal, settings, trusted);
        this.identity = me.identity();
    }

    static StoreSettings settings(
            Path state,
            String cluster,
            Member me,
            Renewal renewal,
            NodeSettings settings,
            Predicate<NodeSubject> trusted) {
        ClusterIdentity identity = renewal.identity();
        return new StoreSettings(
                new NodeFiles(state).store(),
                cluster,
                Places.storeMember(me),
                new InetSocketAddress(me.addresses().getFirst(), me.storePort()),
                new StoreTls(
                        identity.key(),
                        renewal::certificate,
                        identity.authority(),
                        ClusterTls.trustManager(identity, trusted, InstantSource.system())),
                settings.store(),
                Map.of());
    }

    /**
     * Who belongs to the cluster by what is on the disk. A process that ended between making its
     * store anew and writing down that it is alone finds the older membership.
     */
    static Optional<Membership> membership(NodeFiles files, String self) throws IOException {
        Optional<Membership> known = files.membership();
        long generation = Store.identity(files.store()).map(StoreIdentity::generation).orElse(0L);
        if (known.isEmpty() || generation <= known.get().generation()) {
            return known;
        }
        Membership alone = Returns.alone(known.get(), self, generation);
        files.write(alone);
        return Optional.of(alone);
    }

    /**
     * Opens it, and begins it where that was never done. One that was begun and is not there any
     * more has forgotten what it promised to keep: its vote could undo what was agreed on.
     */
    Store open(Membership membership, StateKeeper keeper, StoreListener listener)
            throws IOException {
        Store store;
        if (Store.identity(files.store()).isPresent()) {
            store = Store.open(settings, keeper, listener);
        } else if (files.begun().equals(Optional.of(identity))) {
            throw new IOException(
                    "%s is gone, and with it what this node has promised to keep: it must not vote. Take it out on another node, and in again: aplomb cluster node remove %s, then node add %s. Where there is no other: aplomb cluster destroy, then setup"
                            .formatted(
                                    files.store(), settings.self().name(), settings.self().name()));
        } else if (identity.indexOf('/') >= 0) {
            store = Store.join(settings, membership.generation(), keeper, listener);
        } else {
            store = Store.found(settings, Places.store(membership), keeper, listener);
        }
        files.begin(identity);
        return store;
    }

    /**
     * The group of voters is this node from now on, with all that it knows. The store is closed.
     *
     * @param known for the cluster that has agreed on nothing yet
     */
    Membership goOnAlone(Membership known) throws IOException {
        StateKeeper all = new StateKeeper(known, _ -> {});
        long generation = Store.rebuild(settings, all).generation();
        // what was agreed on last may not have been applied here before
        Membership alone =
                Returns.alone(all.state().membership(), settings.self().name(), generation);
        files.write(alone);
        return alone;
    }
}
