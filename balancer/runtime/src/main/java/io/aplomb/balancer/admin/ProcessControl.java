package io.aplomb.balancer.admin;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.LoopTuning;
import io.aplomb.balancer.observability.stats.ProcessLoad;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.transport.RunQueue;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What commands can change of the process and of frontends. Any thread. */
public interface ProcessControl {

    /** Stops listening for a while; false when that cannot be done. */
    boolean pause(FrontendRuntime frontend);

    /** Listens again; false when that cannot be done. */
    boolean resume(FrontendRuntime frontend);

    /** Stops listening for good. */
    boolean stop(FrontendRuntime frontend);

    /** A number that no other session has. */
    long nextSessionNumber();

    /** Concurrent connections of the whole process. */
    void maxConn(int limit);

    /** The limits of the whole process. */
    ProcessLoad load();

    /** Whether the process serves; waits a moment for loops that are slow to answer. */
    Liveness liveness();

    /** Copies of all listening sockets, which the caller closes. */
    List<Integer> copyListeningSockets() throws IOException;

    /** The {@code proc.} variable of that name; null when it is not set. */
    @Nullable Value variable(VariableName name);

    /** Evaluates and sets a {@code proc.} variable. */
    void set(HttpAction.SetVariable variable);

    /** {@code set profiling tasks}, until the next reload. */
    void profile(LoopTuning.Profiling mode);

    /** What each event loop has measured. */
    List<RunQueue.Profile> profiles();
}
