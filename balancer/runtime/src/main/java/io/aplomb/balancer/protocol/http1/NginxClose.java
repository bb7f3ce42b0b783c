package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.routing.stream.NginxRequest;

/**
 * The closing of an HTTP/1 connection under nginx's {@code lingering_close} and {@code
 * reset_timedout_connection}.
 */
final class NginxClose {
    private final NginxScope.Closing settings;
    private final long endMs;
    private final boolean resets;

    NginxClose(NginxRequest request, long nowMs) {
        this.settings = request.scope().client().closing();
        this.endMs = nowMs + settings.lingerMs();
        this.resets = settings.resets() && request.isAbandoned();
    }

    /** Returns whether unsent data is discarded, and the client gets a reset. */
    boolean resets() {
        return resets;
    }

    /** Returns whether input is read and discarded before the close. */
    boolean lingers(boolean clientMaySend) {
        return switch (settings.linger()) {
            case OFF -> false;
            case ON -> clientMaySend;
            case ALWAYS -> true;
        };
    }

    /** Returns the time to wait for more input, or 0 if the time for lingering is over. */
    long waitMs(long nowMs) {
        return nowMs >= endMs ? 0 : Math.min(endMs - nowMs, settings.lingerIdleMs());
    }
}
