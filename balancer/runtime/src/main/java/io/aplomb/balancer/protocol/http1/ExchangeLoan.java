package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.HttpUpgrade;
import io.aplomb.balancer.routing.stream.ClientSession;
import io.aplomb.balancer.routing.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holder of a connection's session and of the exchange it borrows from {@link SpareExchanges}. The
 * connection has an exchange from accept to the end of the first request, and then only during a
 * request. Confined to one event loop.
 */
final class ExchangeLoan {

    private final ClientConnection client;
    private ClientSession session;
    private @Nullable Exchange exchange;

    /** Looked up lazily, because the constructor may run on the accepting thread. */
    private @Nullable SpareExchanges spares;

    /** Whether the last request ended normally and the exchange has not been used since. */
    private boolean returnPending;

    /** Whether the stream has been reset for another request. */
    private boolean reset;

    ExchangeLoan(ClientConnection client, ClientSession session) {
        this.client = client;
        this.session = session;
    }

    ClientSession session() {
        return session;
    }

    /**
     * Returns the exchange, borrowing one if necessary. Cancels a pending return, because the
     * caller may store this client's state in it.
     */
    Exchange exchange() {
        returnPending = false;
        if (exchange == null) {
            exchange = spares().take(client.entryPoint());
            exchange.lendTo(client);
            exchange.stream().serve(session);
        }
        return exchange;
    }

    private SpareExchanges spares() {
        if (spares == null) {
            spares = SpareExchanges.of(client.entryPoint().session());
        }
        return spares;
    }

    /** Continues with the stream that the session used in TCP mode. */
    void continueFrom(HttpUpgrade from) {
        exchange = new Exchange(from.entryPoint().session(), from.stream());
        exchange.lendTo(client);
        exchange.rules().upgraded(from.backend());
    }

    /**
     * Called when a request ends normally.
     *
     * @param last whether the connection will close; the stream is then not reset, because closing
     *     inspects the request
     */
    void requestEnded(boolean last) {
        reset = !last;
        if (reset) {
            exchange().stream().resetForNextRequest();
        }
        returnPending = true;
        spares().reclaimSoon(this);
    }

    /** Returns whether the client announced its last request and has sent all of it. */
    boolean hasClientFinished() {
        return exchange != null && !exchange.clientMayStillSend();
    }

    /** Returns the exchange to the pool, unless it is in use again or not reusable. */
    void returnIfUnused() {
        Exchange spare = exchange;
        if (spare != null && returnPending && spare.isClean()) {
            exchange = null;
            if (!reset) {
                spare.stream().resetForNextRequest();
            }
            spares().offer(spare);
        }
    }

    /** Moves to the connection's new configuration, between two requests. */
    void followReload() {
        ClientSession previous = session;
        drop();
        session = new ClientSession(client.entryPoint().session().environment());
        exchange().stream().continueFrom(client.entryPoint().listener(), previous);
    }

    /** Detaches the stream permanently, for use as the state of an HTTP/2 connection. */
    Stream detachStream() {
        Stream stream = exchange().stream();
        stream.bodies(null);
        drop();
        return stream;
    }

    private void drop() {
        if (exchange != null) {
            exchange.dispose();
            exchange = null;
        }
    }

    /**
     * Releases resources when the connection closes. Any active exchange has already been ended.
     */
    void close() {
        if (exchange == null) {
            session.close();
        } else {
            exchange.dispose();
            exchange.stream().close();
        }
    }
}
