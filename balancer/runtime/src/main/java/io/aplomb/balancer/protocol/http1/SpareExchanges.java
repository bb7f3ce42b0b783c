package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.Entrance;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.transport.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The exchanges of one loop that serve nobody just now. A connection has one only while it has a
 * request.
 *
 * <p>An exchange with its stream and heads is three times the rest of a connection. Were it the
 * connection's own, the collector would have to copy it for each client that stays some seconds,
 * and its pauses would grow by as much.
 *
 * <p>Only an exchange that ended in order comes back, and not before the end of the round: what
 * ended it is still on the stack, and may yet speak to its client. For the loop's own thread.
 */
public final class SpareExchanges {

    /**
     * Some 3 MB with heads of the usual size. What a burst has made beyond that is left to the
     * collector.
     */
    private static final int MAX_SPARE = 512;

    private final Loop loop;
    private final Deque<Exchange> spare = new ArrayDeque<>();
    private final Deque<ExchangeLoan> finished = new ArrayDeque<>();
    private final Runnable reclaim = this::reclaim;

    /** The configuration of all that are spare: the first, or that of the last reload. */
    private @Nullable SessionContext context;

    private SpareExchanges(Loop loop) {
        this.loop = loop;
    }

    /** Those of a context's loop. */
    static SpareExchanges of(SessionContext context) {
        return context.local(SpareExchanges.class, SpareExchanges::new);
    }

    /** The one that was used last, as the processor's cache may still have it; or a new one. */
    Exchange take(Entrance entrance) {
        Exchange known = entrance.session() == context ? spare.pollLast() : null;
        return known != null ? known : new Exchange(entrance.session(), entrance.newStream());
    }

    /** Settles a loan when the events of this round are dealt with. */
    void reclaimSoon(ExchangeLoan loan) {
        if (finished.isEmpty()) {
            loop.afterRound(reclaim);
        }
        finished.add(loan);
    }

    private void reclaim() {
        for (ExchangeLoan loan = finished.poll(); loan != null; loan = finished.poll()) {
            loan.settle();
        }
    }

    /** Takes one back. Those of former configurations go. */
    void keep(Exchange exchange) {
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
     * A reload has put that context in force. A loop without requests would else keep the former
     * configuration, with its maps and caches.
     */
    public static void followReload(SessionContext newest) {
        SpareExchanges own = of(newest);
        own.spare.forEach(Exchange::dispose);
        own.spare.clear();
        own.context = newest;
    }
}
