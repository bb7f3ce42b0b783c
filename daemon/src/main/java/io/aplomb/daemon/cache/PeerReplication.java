package io.aplomb.daemon.cache;

import io.aplomb.api.cache.HotObject;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.Pauses;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replication with one other machine. One task sends it the log entries that it lacks, and
 * another copies its hot objects. Neither connects unless there is an entry or a local cache.
 */
final class PeerReplication implements AutoCloseable {
    /** Also the delay of another machine's entries, which their origin normally sends first. */
    private static final Duration SEND_RETRY = Duration.ofSeconds(1);

    private static final Duration IDLE = Duration.ofMinutes(1);

    /** Bounds the bytes that one round copies for one data plane. */
    private static final long ROUND_BYTES = 32L * HotObject.MAX_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.cache");

    private final String self;
    private final InvalidationLog log;
    private final CacheRpc sending;
    private final CacheRpc copying;
    private final List<Loop> tasks;

    /** The positions that the peer has reported. Confined to the sending task. */
    private Positions received = Positions.NONE;

    /** When the entries of other machines are next relayed. Confined to the sending task. */
    private long nextRelayNs = System.nanoTime();

    /**
     * Starts the tasks.
     *
     * @param caches a live view of the local caches
     */
    PeerReplication(
            String self,
            InvalidationLog log,
            Collection<LocalCache> caches,
            Supplier<Peers.Connection> peer,
            Duration copyInterval) {
        this.self = self;
        this.log = log;
        sending = new CacheRpc(peer.get());
        copying = new CacheRpc(peer.get());
        tasks =
                List.of(
                        new Loop("cache-send", this::send, () -> 0).retryingAfter(SEND_RETRY),
                        new Loop(
                                        "cache-copy",
                                        () -> caches.forEach(this::warm),
                                        copyInterval::toMillis)
                                .retryingAfter(copyInterval));
        tasks.forEach(each -> each.expectingOutages().start());
    }

    private void send() throws IOException, InterruptedException {
        if (!log.await(known -> !received.includes(known), IDLE)) {
            return;
        }
        if (log.await(known -> known.of(self) > received.of(self), Pauses.aligned(SEND_RETRY))
                && received.of(self) > 0) {
            Positions onlyOwn = log.positions().with(self, received.of(self));
            received = sending.send(log.after(onlyOwn));
        }
        if (System.nanoTime() - nextRelayNs >= 0 || received.of(self) == 0) {
            sendAllMissing();
            nextRelayNs = System.nanoTime() + SEND_RETRY.toNanos();
        }
    }

    /**
     * Asks for the peer's positions first, since it has usually received the entries from others.
     */
    private void sendAllMissing() throws IOException {
        Positions known = log.positions();
        if (!received.includes(known)) {
            received = sending.send(List.of());
        }
        while (!received.includes(known)) {
            Positions before = received;
            received = sending.send(log.after(before));
            if (before.includes(received)) {
                throw new IOException("the peer does not accept the log");
            }
        }
    }

    private void warm(LocalCache cache) {
        String configuration = cache.configuration();
        try {
            if (configuration.isEmpty() || cache.replica().version().isEmpty()) {
                return;
            }
            List<HotObject> offered = copying.hottest(configuration);
            Deque<HotObject> missing =
                    new ArrayDeque<>(
                            offered.isEmpty() ? offered : cache.replica().missing(offered));
            for (long bytes = 0;
                    !missing.isEmpty() && bytes < ROUND_BYTES;
                    bytes += HotObject.MAX_BYTES) {
                copy(cache, configuration, nextGroup(missing));
            }
        } catch (IOException unreachableOrNoCache) {
            LOG.debug("cannot copy hot objects: {}", unreachableOrNoCache.getMessage());
        }
    }

    /** Removes the first objects, up to the size of the largest possible one. */
    private static List<HotObject> nextGroup(Deque<HotObject> missing) {
        List<HotObject> group = new ArrayList<>();
        long sizeBytes = 0;
        do {
            group.add(missing.remove());
            sizeBytes += group.getLast().sizeBytes();
        } while (!missing.isEmpty()
                && sizeBytes + missing.getFirst().sizeBytes() <= HotObject.MAX_BYTES);
        return group;
    }

    /**
     * A copy must not bring back what was purged here. All invalidations up to the version are in
     * the log, and the peer must have applied them; after a later one, the data plane drops the
     * copies.
     */
    private void copy(LocalCache cache, String configuration, List<HotObject> objects)
            throws IOException {
        Optional<Long> version = cache.replica().version();
        if (version.isPresent()) {
            cache.replica()
                    .add(copying.copy(configuration, log.positions(), objects), version.get());
        }
    }

    @Override
    public void close() {
        tasks.forEach(Loop::stop);
        for (CacheRpc each : List.of(sending, copying)) {
            try {
                each.connection().close();
            } catch (IOException alreadyClosed) {
                LOG.debug("cannot close a connection: {}", alreadyClosed.getMessage());
            }
        }
    }
}
