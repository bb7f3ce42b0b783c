package io.aplomb.host.rpc;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * Connections that are kept between calls, by destination. A call takes an idle connection or a new
 * one, so it never waits for another call. Thread-safe.
 *
 * <p>A connection opens itself when it is used, and must cope with a peer that has gone away.
 */
public final class ConnectionPool<K, C extends Closeable> implements AutoCloseable {
    /**
     * The call that tests a connection. It has no effect, because no server of any release has a
     * handler for it: the failure {@code UNSUPPORTED} shows that the server answers.
     */
    public static final Call TEST = new Call("test-connection", "{}");

    private final Function<K, C> factory;
    private final int maxIdle;
    private final Duration idleLimit;

    /** The connections that no call uses, the most recently used last. Guarded by this. */
    private final List<Idle> idle = new ArrayList<>();

    /** One idle period of a connection, which is equal only to itself. */
    private final class Idle {
        final K destination;
        final C connection;

        Idle(K destination, C connection) {
            this.destination = destination;
            this.connection = connection;
        }
    }

    /** The work of one call. */
    public interface Use<C, R> {
        /** Makes the call, and returns its response. */
        R apply(C connection) throws IOException;
    }

    /**
     * Creates an empty pool.
     *
     * @param factory returns a connection that is not open yet
     * @param maxIdle the number of idle connections that are kept for one destination
     * @param idleLimit the time after which an idle connection is closed
     */
    public ConnectionPool(Function<K, C> factory, int maxIdle, Duration idleLimit) {
        this.factory = factory;
        this.maxIdle = maxIdle;
        this.idleLimit = idleLimit;
    }

    /** Runs a call once, on a connection that no other call uses meanwhile. */
    public <R> R use(K destination, Use<C, R> call) throws IOException {
        C connection = take(destination).orElseGet(() -> factory.apply(destination));
        try {
            return call.apply(connection);
        } finally {
            Idle entry = new Idle(destination, connection);
            if (keep(entry)) {
                Thread.ofVirtual().name("idle-connection").start(() -> expire(entry));
            } else {
                discard(entry);
            }
        }
    }

    private synchronized Optional<C> take(K destination) {
        for (int i = idle.size() - 1; i >= 0; i--) {
            if (idle.get(i).destination.equals(destination)) {
                return Optional.of(idle.remove(i).connection);
            }
        }
        return Optional.empty();
    }

    private synchronized boolean keep(Idle entry) {
        long kept =
                idle.stream().filter(each -> each.destination.equals(entry.destination)).count();
        return kept < maxIdle && idle.add(entry);
    }

    private synchronized boolean remove(Idle entry) {
        return idle.remove(entry);
    }

    private void expire(Idle entry) {
        try {
            Thread.sleep(idleLimit);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (remove(entry)) {
            discard(entry);
        }
    }

    private void discard(Idle entry) {
        try {
            entry.connection.close();
        } catch (IOException gone) {
            // Not in a field, because some short commands never start the logging.
            LoggerFactory.getLogger("aplomb.admin")
                    .debug("a connection was already closed: {}", gone.getMessage());
        }
    }

    /** Closes the idle connections. One that is in use is closed after the idle limit. */
    @Override
    public void close() {
        List<Idle> closing;
        synchronized (this) {
            closing = List.copyOf(idle);
            idle.clear();
        }
        closing.forEach(this::discard);
    }
}
