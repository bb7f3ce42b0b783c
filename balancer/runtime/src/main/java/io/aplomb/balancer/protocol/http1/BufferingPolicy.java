package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.Buffering;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.protocol.http2.Http2ServerPool;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The choice of the bodies that are buffered, by nginx.conf or by {@code set-buffering}. */
final class BufferingPolicy {
    private static final Logger LOG = LoggerFactory.getLogger(BufferingPolicy.class);

    /** The time between two warnings. While a disk is full, every large body fails. */
    private static final long WARNING_INTERVAL_MS = 60_000;

    private static final AtomicLong NEXT_WARNING_MS = new AtomicLong(Long.MIN_VALUE);

    private BufferingPolicy() {}

    /**
     * Returns the limits for a request's body, or null if nothing buffers it. The type of gRPC
     * counts only before servers that can speak it, because any client can state a type.
     */
    static @Nullable Buffering ofRequest(Stream stream) {
        NginxRequest nginx = stream.nginx();
        if (nginx != null) {
            return nginx.scope().upstream().requests();
        }
        HttpAction.SetBuffering rule = stream.ruleState().buffering();
        return rule == null
                        || !rule.requests().enabled()
                        || (hasType(stream.requestBuffer(), "application/grpc") && hasHttp2(stream))
                ? null
                : rule.requests();
    }

    /**
     * Returns the limits of {@code set-buffering} for a response, or null. Events that have waited
     * in a file would be out of date.
     */
    static @Nullable Buffering ofResponse(Stream stream) {
        HttpAction.SetBuffering rule = stream.ruleState().buffering();
        return rule == null || !rule.responses().enabled() || sendsEvents(stream)
                ? null
                : rule.responses();
    }

    /**
     * Returns an empty queue for a body of the stream, which logs its failures.
     *
     * @param activity the end of nginx's message
     */
    static Spool spool(
            Loop loop, Buffering limits, Stream stream, String activity, Runnable onProgress) {
        return new Spool(
                loop,
                limits,
                stream.client().source(),
                onProgress,
                failure -> report(failure, stream, activity, loop.nowMs()));
    }

    private static void report(IOException failure, Stream stream, String activity, long nowMs) {
        NginxRequest nginx = stream.nginx();
        String message = "a temporary file failed (%s) while %s".formatted(failure, activity);
        long dueMs = NEXT_WARNING_MS.get();
        if (nginx != null) {
            nginx.error(NginxLog.CRITICAL, message);
        } else if (nowMs >= dueMs
                && NEXT_WARNING_MS.compareAndSet(dueMs, nowMs + WARNING_INTERVAL_MS)) {
            LOG.warn("{}", message);
        }
    }

    /** Returns whether the response consists of server-sent events, and so has no end. */
    static boolean sendsEvents(Stream stream) {
        return hasType(stream.responseBuffer(), "text/event-stream");
    }

    private static boolean hasType(HttpHead head, String prefix) {
        return head.firstValue(FieldName.CONTENT_TYPE)
                .regionMatches(true, 0, prefix, 0, prefix.length());
    }

    private static boolean hasHttp2(Stream stream) {
        BackendRuntime backend = stream.backendRuntime();
        return backend != null
                && backend.servers().stream()
                        .anyMatch(server -> Http2ServerPool.mayServe(server, stream));
    }
}
