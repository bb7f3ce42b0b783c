package io.aplomb.balancer.observability.trace;

import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.log.LogFormats;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.http.HttpHead;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Trace subject for a stream: its standard log line at this point, and its heads as modified by the
 * rules.
 */
record TracedStream(Stream stream) implements Trace.Subject {

    /** Returns the stream source and the protocol sources of both sides. */
    Set<TraceSource> sources() {
        if (!isHttp()) {
            return EnumSet.of(TraceSource.STREAM, TraceSource.PT);
        }
        Set<TraceSource> sources = EnumSet.of(TraceSource.STREAM, protocolSource(stream.client()));
        ServerRuntime server = stream.serverRuntime();
        ConnectionFacts connection = stream.serverConnection();
        if (server != null && connection != null) {
            sources.add(
                    server.config().speaksFastCgi()
                            ? TraceSource.FCGI
                            : protocolSource(connection));
        }
        return sources;
    }

    @Override
    public @Nullable Object identity(Trace.Lock criterion) {
        ConnectionFacts client = stream.client().transport();
        return switch (criterion) {
            case BACKEND -> stream.backendRuntime();
            case FRONTEND -> stream.frontendRuntime();
            case LISTENER -> stream.listener();
            case SERVER -> stream.serverRuntime();
            case CONNECTION, SESSION -> client.source() + ":" + client.sourcePort();
            case THREAD -> Thread.currentThread();
            case CHECK, NOTHING -> null;
        };
    }

    @Override
    public String summary() {
        return (isHttp() ? LogFormats.HTTP : LogFormats.TCP).render(stream);
    }

    @Override
    public String details() {
        return fields("req", stream.requestHead()) + fields("res", stream.responseHead());
    }

    private boolean isHttp() {
        return stream.requestHead() != null || stream.frontendConfig().mode() == Proxy.Mode.HTTP;
    }

    private static TraceSource protocolSource(ConnectionFacts connection) {
        return connection.httpMajorVersion() == 2 ? TraceSource.H2 : TraceSource.H1;
    }

    private static String fields(String label, @Nullable HttpHead head) {
        return head == null
                ? ""
                : IntStream.range(0, head.fieldCount())
                        .mapToObj(i -> head.name(i) + ": " + head.value(i))
                        .collect(Collectors.joining(" | ", " " + label + "=(", ")"));
    }
}
