package io.aplomb.balancer.state;

import io.aplomb.balancer.model.Resilience;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.resilience.OutlierHistory;
import java.util.List;
import java.util.function.Predicate;

/**
 * Removes a backend's outliers from rotation and restores them later. Thread-safe; its monitor is
 * acquired before the backend's lock.
 */
public final class Ejections {
    private final BackendRuntime backend;
    private final Resilience.Ejection settings;

    /** Initially due, because servers may have been ejected before a reload. */
    private volatile long nextReturnMs = Long.MIN_VALUE;

    Ejections(BackendRuntime backend, Resilience.Ejection settings) {
        this.backend = backend;
        this.settings = settings;
    }

    /** Records a failed attempt on a server and returns whether it caused an ejection. */
    public synchronized boolean failed(ServerRuntime server, long nowMs, BackendLog log) {
        OutlierHistory history = server.feedback().outlier();
        if (!history.failed(settings, nowMs)
                || !serves(server)
                || !OutlierHistory.mayEject(settings, count(Ejections::serves), current())) {
            return false;
        }
        long lengthMs = history.eject(settings, nowMs);
        nextReturnMs = Math.min(nextReturnMs, history.untilMs());
        server.eject(settings.errors() + " consecutive failures");
        backend.change(
                server,
                _ -> List.of(new HealthEffect.Republish(), new HealthEffect.RequeuePending()));
        log.warn(
                backend,
                "Server %s/%s is ejected for %dms after %d consecutive failures."
                        .formatted(backend.name(), server.name(), lengthMs, settings.errors()));
        return true;
    }

    /** Restores the servers whose ejection has expired. Called before each selection. */
    public void restoreExpired(long nowMs, BackendLog log) {
        if (nowMs >= nextReturnMs) {
            restore(nowMs, log);
        }
    }

    /** Returns the number of currently ejected servers. */
    private int current() {
        return count(ServerRuntime::isEjected);
    }

    private synchronized void restore(long nowMs, BackendLog log) {
        long nextMs = Long.MAX_VALUE;
        for (ServerRuntime server : backend.servers()) {
            long untilMs = server.feedback().outlier().untilMs();
            if (nowMs < untilMs) {
                nextMs = Math.min(nextMs, untilMs);
            } else if (server.isEjected()) {
                server.eject(null);
                backend.change(server, _ -> List.of(new HealthEffect.Republish()));
                log.warn(
                        backend,
                        "Server %s/%s is no longer ejected."
                                .formatted(backend.name(), server.name()));
            }
        }
        nextReturnMs = nextMs;
    }

    private int count(Predicate<ServerRuntime> filter) {
        return (int) backend.servers().stream().filter(filter).count();
    }

    /** Returns whether the server can accept new clients. */
    static boolean serves(ServerRuntime server) {
        return server.usable() && server.effectiveWeight() > 0;
    }
}
