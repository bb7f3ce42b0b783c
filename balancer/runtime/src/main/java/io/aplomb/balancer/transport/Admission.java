package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.ListenOptions;
import io.netty.channel.Channel;

/**
 * Admission control for a {@link Listener}, and the receiver of its accepted connections.
 * Implementations are shared by all event loops and must be thread-safe.
 */
public interface Admission {

    /**
     * Tries to acquire a slot for a connection. The code that ends the connection must release it.
     *
     * @return 0 on success; otherwise the delay in milliseconds before retrying, or a negative
     *     number to wait for {@link Listener#resume()}
     */
    long tryEnter();

    /**
     * Takes over a connection that holds a slot. It is not registered yet: set its options and
     * handlers, then call {@link Loop#adopt(io.netty.channel.Channel)}.
     */
    void accepted(Listener listener, Channel connection, Loop loop);

    /** Returns the options that select the serving loops and the accept batch size. */
    default ListenOptions options() {
        return ListenOptions.NONE;
    }

    /**
     * Returns whether the ACK of a client's first bytes is delayed so that it accompanies the
     * response.
     */
    default boolean delaysFirstAck() {
        return false;
    }
}
