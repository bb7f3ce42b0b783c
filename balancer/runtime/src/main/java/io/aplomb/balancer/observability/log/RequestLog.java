package io.aplomb.balancer.observability.log;

import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.log.LogFormats;
import io.aplomb.balancer.model.LogSettings;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.Cause;
import io.aplomb.http.Dialect;
import org.jspecify.annotations.Nullable;

/**
 * Writes a stream's log line according to its frontend's options (manual 8.3): {@code dontlognull},
 * {@code dontlog-normal}, {@code log-separate-errors}, {@code logasap} and {@code set-log-level}.
 */
public final class RequestLog {

    private static final int LEVEL_ERROR = 3;
    private static final int LEVEL_INFO = 6;
    private static final int FIRST_ERROR_STATUS = 500;

    private final LogDispatcher dispatcher;

    public RequestLog(LogDispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    /**
     * Handles the arrival of the response head (HTTP) or the server connection (TCP). With {@code
     * logasap}, or a format that needs no later data, writes the line now, and {@link #ended}
     * writes none.
     */
    public void established(Stream stream) {
        if (isEarly(stream)) {
            stream.metrics().early(true);
            write(stream);
            stream.metrics().loggedEarly();
        }
    }

    private static boolean isEarly(Stream stream) {
        LogSettings settings = stream.frontendConfig().log();
        // Whether a session is empty or normal is known only at its end.
        return settings.logAsap()
                || (!settings.targets().isEmpty()
                        && !settings.dontLogNull()
                        && !settings.dontLogNormal()
                        && stream.requestBuffer().dialect() == Dialect.HAPROXY
                        && !settings.format().awaitsEnd());
    }

    /** Writes the line of a finished stream, unless it was written early. */
    public void ended(Stream stream) {
        if (!stream.metrics().early()) {
            stream.metrics().early(stream.frontendConfig().log().logAsap());
            write(stream);
        }
    }

    /**
     * Logs a connection that failed during its handshakes, using {@code error-log-format} or
     * HAProxy's default line. This is an error, so {@code dontlog-normal} does not suppress it. As
     * in HAProxy, nothing is logged for a proxy without a log format.
     *
     * @param noData whether the client merely sent too little data
     */
    public void connectionFailed(Stream stream, boolean noData) {
        LogSettings settings = stream.frontendConfig().log();
        if (!settings.targets().isEmpty() && !(noData && settings.dontLogNull())) {
            LogFormat configured = settings.errorFormat();
            if (configured == null && settings.format() == LogFormats.CONNECT) {
                return;
            }
            LogFormat format = configured == null ? LogFormats.CONNECTION_ERROR : configured;
            int level = settings.separateErrors() ? LEVEL_ERROR : LEVEL_INFO;
            send(stream, settings, format, level);
        }
    }

    private void write(Stream stream) {
        LogSettings settings = stream.frontendConfig().log();
        if (settings.targets().isEmpty()) {
            return;
        }
        boolean failed = failed(stream);
        if ((settings.dontLogNormal() && !failed)
                || (settings.dontLogNull()
                        && isNull(stream)
                        && !(settings.logAsap() && stream.serverConnection() != null))) {
            return;
        }
        int level = stream.ruleState().logLevel();
        if (level == Stream.LOG_SILENT) {
            return;
        }
        if (level == Stream.LOG_LEVEL_UNSET) {
            level = failed && settings.separateErrors() ? LEVEL_ERROR : LEVEL_INFO;
        }
        boolean headless =
                stream.requestHead() == null && stream.frontendConfig().mode() == Proxy.Mode.HTTP;
        LogFormat errorFormat = headless ? settings.errorFormat() : null;
        send(stream, settings, errorFormat == null ? settings.format() : errorFormat, level);
    }

    private void send(Stream stream, LogSettings settings, LogFormat format, int level) {
        stream.evaluateIn(stream.frontendConfig());
        stream.metrics().loggedAs(stream.frontendRuntime().logLines().getAndIncrement());
        String data = render(settings.structuredData(), stream);
        dispatcher.log(settings, level, stream.wallClockUs(), data, render(format, stream));
    }

    private static String render(@Nullable LogFormat format, Stream stream) {
        if (format == null) {
            return "";
        }
        StringBuilder out = new StringBuilder(256);
        format.render(stream, out);
        return out.toString();
    }

    /** Returns whether the client sent nothing, as a monitoring probe does. */
    private static boolean isNull(Stream stream) {
        return stream.metrics().bytesFromClient() == 0
                && !stream.metrics().hasClientData()
                && stream.requestHead() == null;
    }

    private static boolean failed(Stream stream) {
        Cause cause = stream.termination().cause();
        boolean normal = cause == Cause.NORMAL || cause == Cause.LOCAL;
        boolean retried = cause == Cause.NORMAL && stream.metrics().retries() > 0;
        boolean http = stream.frontendConfig().mode() == Proxy.Mode.HTTP;
        return stream.metrics().redispatched()
                || !normal
                || retried
                || (http && stream.metrics().status() >= FIRST_ERROR_STATUS);
    }
}
