package io.aplomb.balancer.engine;

import io.aplomb.balancer.admin.Liveness;
import io.aplomb.balancer.admin.ProcessControl;
import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.observability.stats.ProcessLoad;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.transport.RunQueue;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of the runtime socket commands that act on the engine. Callable from any thread
 * except an event loop.
 */
record EngineControl(ProxyEngine engine, BiConsumer<FrontendRuntime, String> log)
        implements ProcessControl {

    @Override
    public boolean pause(FrontendRuntime frontend) {
        engine.pause(frontend);
        log.accept(frontend, "Paused proxy %s.".formatted(frontend.name()));
        return true;
    }

    @Override
    public boolean resume(FrontendRuntime frontend) {
        if (!engine.unpause(frontend)) {
            return false;
        }
        log.accept(frontend, "Resumed proxy %s.".formatted(frontend.name()));
        return true;
    }

    @Override
    public boolean stop(FrontendRuntime frontend) {
        engine.shutDown(frontend);
        BackendRuntime backend =
                frontend.config().backend() == null
                        ? null
                        : engine.proxies().backend(frontend.name());
        log.accept(
                frontend,
                "Proxy %s stopped (cumulated conns: FE: %d, BE: %d)."
                        .formatted(
                                frontend.name(),
                                frontend.counters().sum(Counter.CONNECTIONS),
                                backend == null ? 0 : backend.counters().sum(Counter.SESSIONS)));
        return true;
    }

    @Override
    public long nextSessionNumber() {
        return engine.nextSessionNumber();
    }

    @Override
    public ProcessLoad load() {
        return engine.load();
    }

    @Override
    public void maxConn(int limit) {
        engine.maxConn(limit);
    }

    @Override
    public Liveness liveness() {
        return engine.liveness();
    }

    @Override
    public List<Integer> copyListeningSockets() throws IOException {
        return engine.copyListeningSockets();
    }

    @Override
    public @Nullable Value variable(VariableName name) {
        return engine.variables().get(name);
    }

    @Override
    public void set(HttpAction.SetVariable variable) {
        engine.set(variable);
    }

    @Override
    public List<RunQueue.Profile> profiles() {
        return engine.loops().profiles();
    }
}
