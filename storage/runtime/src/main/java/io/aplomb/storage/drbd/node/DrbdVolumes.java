package io.aplomb.storage.drbd.node;

import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Poll;
import io.aplomb.storage.drbd.DrbdVolume;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The DRBD volumes that have a copy on this machine. Thread-safe. */
public final class DrbdVolumes implements AutoCloseable {

    private final Map<String, LocalCopy> copies = new ConcurrentHashMap<>();
    private volatile @Nullable ClusterNode node;

    /** Set once the node's state has caught up. */
    private volatile @Nullable DrbdStore store;

    /** Returns the resource agent. */
    public ResourceAgent agent() {
        return new DrbdAgent(this);
    }

    /** Follows a node that has just started, in place of any earlier one. */
    public void attach(ClusterNode started) {
        close();
        node = started;
        started.subscribeState(_ -> changed(new DrbdStore(started)));
    }

    private synchronized void changed(DrbdStore source) {
        if (!source.node().equals(node)) {
            return;
        }
        Set<String> removed = new HashSet<>(copies.keySet());
        for (DrbdVolume volume : source.all()) {
            if (volume.nodes().contains(source.node().self()) && !removed.remove(volume.name())) {
                LocalCopy copy = new LocalCopy(source, volume);
                copies.put(volume.name(), copy);
                copy.start();
            }
        }
        removed.forEach(name -> Objects.requireNonNull(copies.remove(name)).close());
        copies.values().forEach(LocalCopy::wake);
        store = source;
    }

    /**
     * Waits for the node, and returns the store. An action can arrive while the daemon is still
     * starting its node. Its timeout ends the wait.
     */
    DrbdStore awaitStore() throws InterruptedException {
        Poll poll = new Poll(Poll.UNTIL_INTERRUPTED);
        DrbdStore known = store;
        while (known == null && poll.pause()) {
            known = store;
        }
        return Objects.requireNonNull(known);
    }

    Optional<LocalCopy> copy(String name) {
        return Optional.ofNullable(copies.get(name));
    }

    /** Adds the handlers of the requests that {@link DrbdClient} sends. */
    public void addHandlers(Operations operations) {
        DrbdRequests.addHandlers(operations);
    }

    /** Ends the supervision. The devices and the mounts keep running. */
    @Override
    public synchronized void close() {
        node = null;
        store = null;
        copies.values().forEach(LocalCopy::close);
        copies.clear();
    }
}
