package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.observability.trace.Trace;
import io.aplomb.balancer.state.ServerRuntime;
import org.jspecify.annotations.Nullable;

/** Trace subject for a step or the result of a server's check. */
record TracedCheck(ServerRuntime server, String text, String details) implements Trace.Subject {

    @Override
    public @Nullable Object identity(Trace.Lock criterion) {
        return switch (criterion) {
            case BACKEND -> server.backendRuntime();
            case CHECK, SERVER, THREAD -> server;
            case CONNECTION, FRONTEND, LISTENER, NOTHING, SESSION -> null;
        };
    }

    @Override
    public String summary() {
        return server.backendRuntime().name() + "/" + server.name() + text;
    }
}
