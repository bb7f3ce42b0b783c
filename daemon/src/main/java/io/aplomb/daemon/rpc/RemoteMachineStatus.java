package io.aplomb.daemon.rpc;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cached status of another machine. It is refreshed on a separate thread over a persistent
 * connection, one request at a time, so that a hung machine ties up no more than that. Thread-safe.
 */
final class RemoteMachineStatus implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Maximum age of a cached status. The console polls once per second. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * A machine whose last response is older than this counts as unreachable. It exceeds the
     * request timeout.
     */
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(3);

    private final String name;
    private final MachineConnection connection;
    private MachineReport last;
    private long lastNs;
    private boolean queried;
    private boolean responding;
    private @Nullable CompletableFuture<Void> inFlight;

    RemoteMachineStatus(String name, MachineConnection.Connector connector) {
        this.name = name;
        this.connection = new MachineConnection(connector, TIMEOUT);
        this.last = MachineReport.unknown(name);
    }

    /**
     * Refreshes the status, unless a refresh is in progress or has just finished.
     *
     * @param withCluster whether the report is to include the cluster
     * @return a future that completes when the refresh succeeds or fails, or immediately if the
     *     machine did not respond last time, so that callers do not wait for it
     */
    synchronized CompletableFuture<Void> refresh(boolean withCluster) {
        CompletableFuture<Void> result = inFlight;
        if (result == null) {
            if (responding && System.nanoTime() - lastNs < FRESH_NS) {
                return CompletableFuture.completedFuture(null);
            }
            CompletableFuture<Void> done = new CompletableFuture<>();
            result = done;
            inFlight = done;
            Thread.ofVirtual().name("ask-" + name).start(() -> refresh(withCluster, done));
        }
        return responding || !queried ? result : CompletableFuture.completedFuture(null);
    }

    private void refresh(boolean withCluster, CompletableFuture<Void> done) {
        MachineReport result = null;
        try {
            result = connection.call(MachineReport.REQUEST, withCluster);
        } catch (IOException failure) {
            LOG.debug("cannot get the status of {}: {}", name, failure.getMessage());
        } finally {
            synchronized (this) {
                queried = true;
                responding = result != null;
                lastNs = System.nanoTime();
                last = result == null ? last.asUnreachable() : result;
                inFlight = null;
            }
            done.complete(null);
        }
    }

    /** Returns the last known status, marked as unreachable if the machine no longer responds. */
    synchronized MachineReport status() {
        boolean reachable = responding && System.nanoTime() - lastNs < STALE_NS;
        return reachable ? last : last.asUnreachable();
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
