package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.ListenOptions;
import io.netty.channel.Channel;

/**
 * Whom a {@link Listener} asks before it accepts and hands what it accepted. Called on event loops;
 * implementations are shared by all of them.
 */
public interface Admission {

    /**
     * Takes a place for one more connection, to be given back by whoever ends the connection.
     *
     * @return 0 when there is a place; otherwise, with no place taken, after how many milliseconds
     *     to ask again, or a negative number to wait for {@link Listener#resume()}
     */
    long tryEnter();

    /**
     * Takes over a connection for which a place was taken. It is not registered yet: options and
     * handlers are to be set before {@link Loop#adopt(io.netty.channel.Channel)} is called for it.
     */
    void accepted(Listener listener, Channel connection, Loop loop);

    /** Which loops serve its connections, and how many are accepted in one go. */
    default ListenOptions options() {
        return ListenOptions.NONE;
    }

    /** Whether the acknowledgement of a client's first bytes waits to go with the answer. */
    default boolean delaysFirstAck() {
        return false;
    }
}
