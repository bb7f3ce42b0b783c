package io.aplomb.host.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * A filter for the error that Ratis logs when a request reaches a server that is starting or
 * closing. This happens at every restart of a daemon, and the leader sends the request again.
 */
final class ClosingStoreFilter extends TurboFilter {

    private static final String NOT_READY =
            "org.apache.ratis.protocol.exceptions.ServerNotReadyException";

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        Object cause =
                thrown == null && arguments != null && arguments.length > 0
                        ? arguments[arguments.length - 1]
                        : thrown;
        return cause instanceof Throwable
                        && cause.getClass().getName().equals(NOT_READY)
                        && logger.getName().startsWith("org.apache.ratis.")
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
