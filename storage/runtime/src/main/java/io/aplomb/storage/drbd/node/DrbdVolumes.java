package io.aplomb.storage.drbd.node;

import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.storage.drbd.DrbdVolume;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The DRBD volumes that have a copy on this machine. Thread-safe. */
public final class DrbdVolumes implements AutoCloseable {
    /** The name under which other machines call {@link #handle}. */
    public static final String SERVICE = "drbd";

    private static final long POLL_MS = 20;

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
        var _ = started.subscribeState(_ -> changed(new DrbdStore(started)));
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
     * An action can arrive while the daemon is still starting its node. Its timeout ends the wait.
     */
    DrbdStore awaitStore() throws InterruptedException {
        while (true) {
            DrbdStore known = store;
            if (known != null) {
                return known;
            }
            Thread.sleep(POLL_MS);
        }
    }

    Optional<LocalCopy> copy(String name) {
        return Optional.ofNullable(copies.get(name));
    }

    /**
     * Serves a request of {@link DrbdClient}.
     *
     * @throws IOException with a message for the administrator
     */
    public String handle(List<String> request) throws IOException {
        try {
            return new DrbdRequests(request.get(1), request.subList(2, request.size()))
                    .handle(DrbdClient.Request.valueOf(request.getFirst()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("the daemon is shutting down", interrupted);
        }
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
