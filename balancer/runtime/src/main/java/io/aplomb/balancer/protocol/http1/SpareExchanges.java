package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.EntryPoint;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.transport.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Pool of one loop's unused exchanges. A connection holds an exchange only during a request.
 *
 * <p>An exchange with its stream and heads is three times as large as the rest of a connection. If
 * each connection owned one, the garbage collector would copy it for every client that stays a few
 * seconds, and pauses would grow accordingly.
 *
 * <p>Only an exchange that ended normally is returned, and only at the end of the loop iteration,
 * because the code that ended it is still on the stack and may use its client. Confined to one
 * event loop.
 */
public final class SpareExchanges {

    /**
     * About 3 MB with typical heads. Exchanges that a burst creates beyond this are garbage
     * collected.
     */
    private static final int MAX_SPARE = 512;

    private final Loop loop;
    private final Deque<Exchange> spare = new ArrayDeque<>();
    private final Deque<ExchangeLoan> finished = new ArrayDeque<>();
    private final Runnable reclaim = this::reclaim;

    /** The configuration of all pooled exchanges: the initial one, or that of the last reload. */
    private @Nullable SessionContext context;

    private SpareExchanges(Loop loop) {
        this.loop = loop;
    }

    /** Returns the pool of a context's loop. */
    static SpareExchanges of(SessionContext context) {
        return context.local(SpareExchanges.class, SpareExchanges::new);
    }

    /**
     * Returns the most recently used exchange, which may still be in the CPU cache, or a new one.
     */
    Exchange take(EntryPoint entryPoint) {
        Exchange known = entryPoint.session() == context ? spare.pollLast() : null;
        return known != null ? known : new Exchange(entryPoint.session(), entryPoint.newStream());
    }

    /** Schedules the return of a loan for the end of this loop iteration. */
    void reclaimSoon(ExchangeLoan loan) {
        if (finished.isEmpty()) {
            loop.afterRound(reclaim);
        }
        finished.add(loan);
    }

    private void reclaim() {
        for (ExchangeLoan loan = finished.poll(); loan != null; loan = finished.poll()) {
            loan.returnIfUnused();
        }
    }

    /**
     * Returns an exchange to the pool, or disposes of it if the pool is full or its configuration
     * is outdated.
     */
    void offer(Exchange exchange) {
        if (context == null) {
            context = exchange.session();
        }
        if (exchange.session() == context && spare.size() < MAX_SPARE) {
            spare.addLast(exchange);
        } else {
            exchange.dispose();
        }
    }

    /**
     * Empties the pool after a reload. Otherwise a loop without requests would retain the previous
     * configuration, with its maps and caches.
     */
    public static void followReload(SessionContext newest) {
        SpareExchanges own = of(newest);
        own.spare.forEach(Exchange::dispose);
        own.spare.clear();
        own.context = newest;
    }
}
