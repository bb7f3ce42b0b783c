package io.aplomb.databases.mysql;

import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A session of a verification, which is killed when its statement or its locks seem to delay
 * another session. The server does not show cheaply who waits for whom, so any waiting session
 * counts. One thread uses it, and another calls {@link #supervise} and {@link #close}.
 */
final class YieldingSession implements AutoCloseable {
    /** The longest time for which another session waits, apart from the interval of the checks. */
    private static final long GRACE_MS = 400;

    /** The server releases the locks of a daemon that has been silent for this time. */
    private static final int LOCK_IDLE_LIMIT_S = 3;

    private final Instance instance;
    private volatile @Nullable Session session;
    private volatile long id;

    /** The start of the running statement or of the locks; 0 if there is neither. */
    private volatile long busySinceMs;

    private volatile boolean running;
    private volatile boolean locking;
    private volatile boolean yielded;
    private volatile boolean closed;

    /** Work that runs statements. */
    interface Work<T> {
        T run(Session session) throws IOException;
    }

    YieldingSession(Instance instance) {
        this.instance = instance;
    }

    /** Does some work, and connects first if necessary. A failure ends the connection. */
    <T> T run(Work<T> work) throws IOException {
        Session current = connected();
        running = true;
        busySinceMs = locking ? busySinceMs : SystemClock.nowMs();
        try {
            return work.run(current);
        } catch (IOException failed) {
            disconnect();
            throw yielded
                    ? new IOException("other sessions were waiting for a lock", failed)
                    : failed;
        } finally {
            running = false;
            busySinceMs = locking ? busySinceMs : 0;
        }
    }

    List<Session.Row> rows(String query) throws IOException {
        return run(current -> current.rows(query));
    }

    /** Declares that the locks of the following statements last until {@link #disconnect}. */
    void beginLocking() throws IOException {
        disconnect();
        rows("SET wait_timeout = " + LOCK_IDLE_LIMIT_S);
        busySinceMs = SystemClock.nowMs();
        locking = true;
    }

    boolean isLocking() {
        return locking;
    }

    private Session connected() throws IOException {
        Session known = session;
        if (known != null) {
            return known;
        }
        Session opened = instance.connect(Duration.ofHours(12));
        try {
            opened.execute("SET time_zone = '+00:00'");
            id = Long.parseLong(opened.text("CONNECTION_ID()"));
        } catch (IOException failed) {
            opened.close();
            throw failed;
        }
        yielded = false;
        session = opened;
        if (closed) {
            disconnect();
            throw new IOException("the verification has ended");
        }
        return opened;
    }

    /** Kills the session if it has been busy for a while, and another one waits for a lock. */
    void supervise() throws IOException {
        long sinceMs = busySinceMs;
        long busyMs = SystemClock.nowMs() - sinceMs;
        Session current = session;
        if (sinceMs == 0 || busyMs < GRACE_MS || current == null || yielded) {
            return;
        }
        boolean waits = true;
        try (Session other = instance.connect(Session.TIMEOUT)) {
            waits =
                    other.holds(
                                    ("EXISTS (SELECT 1 FROM information_schema.processlist"
                                                    + " WHERE state LIKE 'Waiting for table%%' AND id <> %d AND time <= %d)")
                                            .formatted(id, busyMs / 1000 + 1))
                            || (locking
                                    && !other.status("Innodb_row_lock_current_waits").equals("0"));
            if (waits && busySinceMs == sinceMs) {
                yielded = true;
                other.execute("KILL CONNECTION " + id);
            }
        } finally {
            if (!waits && locking && !running) {
                var _ = current.answers(); // restarts wait_timeout
            }
        }
    }

    void disconnect() {
        Session known = session;
        session = null;
        locking = false;
        busySinceMs = 0;
        if (known != null) {
            known.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        if (running) {
            try (Session other = instance.connect(Session.TIMEOUT)) {
                other.execute("KILL CONNECTION " + id);
            } catch (IOException _) {
                // The statement ends by itself.
            }
        } else {
            disconnect();
        }
    }
}
