package io.aplomb.databases.postgresql;

import io.aplomb.databases.server.ServerProcesses;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The connection of the periodic probes. Each new one costs the server a process, so it is used
 * again. Only a new one tests the postmaster, however, so it is replaced regularly, and at once if
 * the postmaster is suspended or blocked on a disk. Only {@link #close} is thread-safe.
 */
final class ProbeConnection {
    private static final int MAX_USES = 5;

    private final Instance instance;
    private final ServerProcesses processes;
    private final AtomicReference<@Nullable Session> kept = new AtomicReference<>();
    private int uses;

    ProbeConnection(Instance instance, ServerProcesses processes) {
        this.instance = instance;
        this.processes = processes;
    }

    /** Returns a connection, which the caller must close or {@link #keep}. */
    Session take(Duration timeout) throws IOException {
        if (uses >= MAX_USES || processes.isStalled()) {
            close();
        }
        Session known = kept.getAndSet(null);
        uses = known == null ? 1 : uses + 1;
        return known == null ? instance.connect(Session.MONITOR, timeout) : known;
    }

    /** Returns whether the connection that was last taken had not been used before. */
    boolean isNew() {
        return uses == 1;
    }

    /** Prevents another use of the connection that was last taken. */
    void expire() {
        uses = MAX_USES;
    }

    /** Takes back a connection on which all statements have succeeded. */
    void keep(Session session) {
        kept.set(session);
    }

    /** Closes the connection unless it is in use. */
    void close() {
        Optional.ofNullable(kept.getAndSet(null)).ifPresent(Session::close);
    }
}
