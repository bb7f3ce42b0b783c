package io.aplomb.daemon.cache;

import io.aplomb.api.cache.CacheInvalidation;
import io.aplomb.balancer.routing.cache.CacheReplica;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.time.Loop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The caches of one data plane. One task moves their invalidations to the log, and another applies
 * those of the other machines to them. Thread-safe.
 */
final class LocalCache implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.cache");

    /**
     * Lets a steady stream of invalidations form batches, each of which is one write to the disk.
     */
    private static final Duration BATCH_PAUSE = Duration.ofMillis(50);

    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final CacheReplica replica;
    private final InvalidationLog log;
    private final String self;
    private final Path appliedFile;
    private final List<Loop> tasks;
    private volatile Positions applied;
    private volatile String configuration = "";

    /** Whether the file may belong to a successor. Guarded by this object's lock. */
    private boolean closed;

    /** Confined to the collecting task. */
    private long acknowledged;

    /**
     * Starts the tasks.
     *
     * @param appliedFile keeps the positions, since the objects can outlive the daemon
     * @param hasPeers whether there is another machine to which invalidations are sent
     */
    LocalCache(
            CacheReplica replica,
            InvalidationLog log,
            String self,
            Path appliedFile,
            BooleanSupplier hasPeers) {
        this.replica = replica;
        this.log = log;
        this.self = self;
        this.appliedFile = appliedFile;
        applied = read(appliedFile);
        tasks =
                List.of(
                        new Loop("cache-collect", () -> collect(hasPeers), BATCH_PAUSE::toMillis),
                        new Loop("cache-apply", this::applyNext, () -> 0));
        tasks.forEach(each -> each.expectingOutages().retryingAfter(RETRY).start());
    }

    /** Applying an invalidation again is harmless, so the file is never synchronized. */
    private static Positions read(Path file) {
        try {
            return Json.read(Files.readString(file), Positions.class);
        } catch (IOException absentOrDamaged) {
            return Positions.NONE;
        }
    }

    private void collect(BooleanSupplier hasPeers) throws IOException {
        CacheReplica.Batch batch = replica.take(acknowledged);
        if (!batch.invalidations().isEmpty() && hasPeers.getAsBoolean()) {
            log.append(self, batch.invalidations());
        }
        acknowledged = batch.id();
    }

    private void applyNext() throws IOException, InterruptedException {
        if (!log.await(known -> !hasApplied(known), IDLE)) {
            return;
        }
        Positions next = applied.with(self, Long.MAX_VALUE);
        List<CacheInvalidation> invalidations = new ArrayList<>();
        for (InvalidationLog.Entry entry : log.after(next)) {
            if (entry.previous() != next.of(entry.origin())) {
                invalidations.add(CacheInvalidation.EVERYTHING);
            }
            invalidations.addAll(entry.invalidations());
            next = next.with(entry.origin(), entry.number());
        }
        replica.apply(invalidations);
        applied = next;
        save(next);
    }

    private synchronized void save(Positions positions) {
        try {
            if (!closed) {
                Files.writeString(appliedFile, Json.write(positions));
            }
        } catch (IOException failed) {
            LOG.warn("cannot write {}: {}", appliedFile, failed.toString());
        }
    }

    /** Returns whether the caches have applied all invalidations up to some positions. */
    boolean hasApplied(Positions positions) {
        return applied.with(self, Long.MAX_VALUE).includes(positions);
    }

    CacheReplica replica() {
        return replica;
    }

    /** Returns the digest of the configuration in force; empty if that is unknown. */
    String configuration() {
        return configuration;
    }

    void setConfiguration(String digest) {
        configuration = digest;
    }

    @Override
    public synchronized void close() {
        closed = true;
        tasks.forEach(Loop::stop);
    }
}
