package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.HttpUpgrade;
import io.aplomb.balancer.routing.stream.ClientSession;
import io.aplomb.balancer.routing.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A connection's session, and the exchange that it has of the {@link SpareExchanges}: from the
 * accept to the end of the first request, then only while there is another. On its loop.
 */
final class ExchangeLoan {

    private final ClientConnection client;
    private ClientSession session;
    private @Nullable Exchange exchange;

    /** Looked up at the first need: a loan may be made on the thread that accepts. */
    private @Nullable SpareExchanges spares;

    /** The last request has ended in order, and nothing has asked for the exchange since. */
    private boolean due;

    /** The stream is ready for another request. */
    private boolean reset;

    ExchangeLoan(ClientConnection client, ClientSession session) {
        this.client = client;
        this.session = session;
    }

    ClientSession session() {
        return session;
    }

    /**
     * Borrows one if there is none. One that was due back is kept: the caller may leave something
     * of this client in it.
     */
    Exchange exchange() {
        due = false;
        if (exchange == null) {
            exchange = spares().take(client.entrance());
            exchange.lendTo(client);
            exchange.stream().serve(session);
        }
        return exchange;
    }

    private SpareExchanges spares() {
        if (spares == null) {
            spares = SpareExchanges.of(client.entrance().session());
        }
        return spares;
    }

    /** Goes on with the stream that the session had in TCP mode. */
    void goOn(HttpUpgrade from) {
        exchange = new Exchange(from.entrance().session(), from.stream());
        exchange.lendTo(client);
        exchange.rules().upgraded(from.backend());
    }

    /**
     * The request has ended in order.
     *
     * @param last whether the connection closes, for which its request is still looked at
     */
    void requestOver(boolean last) {
        reset = !last;
        if (reset) {
            exchange().stream().resetForNextRequest();
        }
        due = true;
        spares().reclaimSoon(this);
    }

    /** Whether the client has said that its last request was the last, and has sent all of it. */
    boolean isThrough() {
        return exchange != null && !exchange.clientMayStillSend();
    }

    /** Gives the exchange back, unless it is needed again or unfit for another client. */
    void settle() {
        Exchange spare = exchange;
        if (spare != null && due && spare.isClean()) {
            exchange = null;
            if (!reset) {
                spare.stream().resetForNextRequest();
            }
            spares().keep(spare);
        }
    }

    /** Between two requests: the connection has a new entrance, of another configuration. */
    void followReload() {
        ClientSession former = session;
        drop();
        session = new ClientSession(client.entrance().session().world());
        exchange().stream().continueFrom(client.entrance().listener(), former);
    }

    /** The stream alone, for good: HTTP/2 keeps it as the connection's own. */
    Stream takeStream() {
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

    /** The connection is gone; an exchange under way was ended before. */
    void close() {
        if (exchange == null) {
            session.close();
        } else {
            exchange.dispose();
            exchange.stream().close();
        }
    }
}
