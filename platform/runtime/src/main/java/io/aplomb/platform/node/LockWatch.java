package io.aplomb.platform.node;

import io.aplomb.databases.model.Engine;
import io.aplomb.host.time.SystemClock;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The limit on the time for which a release command waits for the lock of a table. Every later
 * statement on that table waits behind it, so a report of some minutes would stop the site for as
 * long.
 *
 * <p>The daemon cancels the statement from another session. A setting such as {@code lock_timeout}
 * would not reach every driver, and would also end the harmless waits of {@code CREATE INDEX
 * CONCURRENTLY}. Thread-safe.
 */
final class LockWatch {
    private static final Logger LOG = LoggerFactory.getLogger(LockWatch.class);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** A command that runs this long after a cancellation has not failed because of it. */
    private static final Duration BLAME_LIMIT = Duration.ofSeconds(10);

    private final Login login;
    private final int limitS;
    private final long startMs;

    /** The lowest {@link SchemaSessions#ownId}. A new primary can have lower ones. */
    private final AtomicLong firstId;

    private volatile @Nullable String blocker;

    /** Belongs to the thread of {@link #run}. */
    private long cancelledMs;

    /** The way to the primary, on the loopback address. */
    record Login(Engine engine, int port, JdbcConnections.Owner owner) {
        private Connection open() throws SQLException {
            return JdbcConnections.open(engine, "127.0.0.1", port, owner);
        }
    }

    /**
     * What tells the sessions of a command from earlier ones.
     *
     * @param startMs on the monotonic clock, which all processes of one boot share
     */
    record Origin(long startMs, long firstId) {}

    /** Creates the watch of a command that has begun, perhaps under an earlier daemon. */
    LockWatch(Login login, int limitS, Origin origin) {
        this.login = login;
        this.limitS = limitS;
        this.startMs = origin.startMs;
        this.firstId = new AtomicLong(origin.firstId);
    }

    Origin origin() {
        return new Origin(startMs, firstId.get());
    }

    /** Returns the watch of a command that is about to start. It connects to the database. */
    static LockWatch begin(Login login, int limitS) {
        LockWatch watch =
                new LockWatch(login, limitS, new Origin(SystemClock.nowMs(), Long.MAX_VALUE));
        try (Connection connection = login.open()) {
            SchemaSessions _ = watch.sessions(connection);
        } catch (SQLException _) {
            // The watch tries again while it runs, and then logs the reason.
        }
        return watch;
    }

    private SchemaSessions sessions(Connection connection) throws SQLException {
        SchemaSessions sessions = new SchemaSessions(login.engine, connection);
        firstId.accumulateAndGet(sessions.ownId(), Math::min);
        return sessions;
    }

    /** Watches the sessions while the command runs. After a failover, it connects again. */
    void run(BooleanSupplier running) throws InterruptedException {
        boolean warned = false;
        while (running.getAsBoolean()) {
            try (Connection connection = login.open()) {
                watch(sessions(connection), running);
            } catch (SQLException failed) {
                if (!warned) {
                    LOG.warn(
                            "cannot watch the locks of the release command of {}: {}",
                            login.owner,
                            failed.getMessage());
                }
                warned = true;
                pause();
            }
        }
    }

    private void watch(SchemaSessions sessions, BooleanSupplier running)
            throws SQLException, InterruptedException {
        Map<SchemaSessions.Change, Long> waitingSinceMs = new HashMap<>();
        while (running.getAsBoolean()) {
            long nowMs = SystemClock.nowMs();
            List<SchemaSessions.Change> waiting = sessions.since(ageS(), firstId.get());
            waitingSinceMs.keySet().retainAll(waiting);
            for (SchemaSessions.Change change : waiting) {
                if (nowMs - waitingSinceMs.computeIfAbsent(change, _ -> nowMs) >= limitS * 1000L) {
                    blocker =
                            "'%s' has waited %d s for a lock, behind %s"
                                    .formatted(
                                            change.statement(), limitS, sessions.blocker(change));
                    cancelledMs = nowMs;
                    sessions.cancel(change);
                    waitingSinceMs.remove(change);
                }
            }
            pause();
        }
    }

    private void pause() throws InterruptedException {
        if (SystemClock.nowMs() - cancelledMs > BLAME_LIMIT.toMillis()) {
            blocker = null;
        }
        Thread.sleep(PAUSE);
    }

    /**
     * Cancels the waits of a command that has been ended, which a server does not notice. A
     * statement that has its lock goes on, because it may be another program's.
     */
    void cancelWaits() throws SQLException {
        try (Connection connection = login.open()) {
            SchemaSessions sessions = sessions(connection);
            for (SchemaSessions.Change change : sessions.since(ageS(), firstId.get())) {
                sessions.cancel(change);
            }
        }
    }

    /** Describes the wait that has just been ended, or was just before the command's end. */
    Optional<String> blocker() {
        return Optional.ofNullable(blocker);
    }

    private long ageS() {
        return Math.ceilDiv(SystemClock.nowMs() - startMs, 1000);
    }
}
