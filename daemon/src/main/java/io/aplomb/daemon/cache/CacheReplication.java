package io.aplomb.daemon.cache;

import io.aplomb.balancer.routing.cache.CacheReplica;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The replication between this machine's caches and those of the other members of its cluster.
 * Every member keeps and relays the {@link InvalidationLog}, whether or not it has a cache. Nothing
 * depends on a quorum or a leader. Thread-safe.
 */
public final class CacheReplication implements AutoCloseable {

    private static final Duration MEMBERSHIP_INTERVAL = Duration.ofSeconds(1);
    private static final Duration COPY_INTERVAL = Duration.ofSeconds(5);

    private final String self;
    private final Path directory;
    private final Duration copyInterval;
    private final InvalidationLog log;
    private final Map<String, LocalCache> caches = new ConcurrentHashMap<>();
    private final Map<String, PeerReplication> byPeer = new HashMap<>();
    private volatile @Nullable Peers peers;
    private @Nullable Loop membership;

    /**
     * Reads the log. Requests are served at once, and sent after {@link #start}.
     *
     * @param directory is created with the first entry of the log
     */
    public CacheReplication(String self, Path directory) {
        this(self, directory, COPY_INTERVAL);
    }

    CacheReplication(String self, Path directory, Duration copyInterval) {
        this.self = self;
        this.directory = directory;
        this.copyInterval = copyInterval;
        log = new InvalidationLog(directory.resolve("invalidations"), InstantSource.system());
    }

    /** Starts sending to the other machines. Must precede {@link #attach}. */
    public synchronized void start(Peers others) {
        peers = others;
        membership =
                new Loop(
                                "cache-members",
                                () -> followMembership(others),
                                MEMBERSHIP_INTERVAL::toMillis)
                        .expectingOutages();
        membership.start();
    }

    private synchronized void followMembership(Peers others) throws IOException {
        if (membership == null || (caches.isEmpty() && log.positions().equals(Positions.NONE))) {
            return;
        }
        List<String> names = others.names();
        for (String name : List.copyOf(byPeer.keySet())) {
            if (!names.contains(name)) {
                Objects.requireNonNull(byPeer.remove(name)).close();
            }
        }
        for (String name : names) {
            byPeer.computeIfAbsent(
                    name,
                    _ ->
                            new PeerReplication(
                                    self,
                                    log,
                                    caches.values(),
                                    () -> others.connection(name),
                                    copyInterval));
        }
    }

    private boolean hasPeers() {
        try {
            return !Objects.requireNonNull(peers).names().isEmpty();
        } catch (IOException unknown) {
            return true;
        }
    }

    /** Starts replicating the caches of a data plane, which need not have any. */
    public synchronized void attach(String name, CacheReplica replica) {
        detach(name);
        caches.put(
                name,
                new LocalCache(
                        replica, log, self, directory.resolve(name + ".applied"), this::hasPeers));
    }

    /**
     * Records the configuration of an attached data plane. Objects are copied only between those
     * with the same, since others may give the same key to different content.
     *
     * @param digest empty if the configuration in force is unknown
     */
    public void setConfiguration(String name, String digest) {
        LocalCache cache = caches.get(name);
        if (cache != null) {
            cache.setConfiguration(digest);
        }
    }

    /** Stops replicating the caches of a data plane, if it is attached. */
    public synchronized void detach(String name) {
        LocalCache cache = caches.remove(name);
        if (cache != null) {
            cache.close();
        }
    }

    /** Adds the handlers of the other machines' requests. */
    public void addHandlers(Operations operations) {
        CacheRpc.addHandlers(operations, log, caches.values());
    }

    @Override
    public synchronized void close() {
        if (membership != null) {
            membership.stop();
            membership = null;
        }
        List.copyOf(caches.keySet()).forEach(this::detach);
        byPeer.values().forEach(PeerReplication::close);
        byPeer.clear();
        log.close();
    }
}
