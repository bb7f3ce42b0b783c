package io.aplomb.balancer.admin;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.observability.stats.ProcessLoad;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.transport.RunQueue;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Operations on the process and its frontends that runtime API commands use. Thread-safe. */
public interface ProcessControl {

    /** Suspends listening. Returns false on failure. */
    boolean pause(FrontendRuntime frontend);

    /** Resumes listening. Returns false on failure. */
    boolean resume(FrontendRuntime frontend);

    /** Stops listening permanently. Returns false on failure. */
    boolean stop(FrontendRuntime frontend);

    /** Allocates a unique session number. */
    long nextSessionNumber();

    /** Sets the process-wide limit on concurrent connections. */
    void maxConn(int limit);

    /** Returns the process-wide load and its limits. */
    ProcessLoad load();

    /** Checks whether the process is serving, waiting briefly for slow event loops. */
    Liveness liveness();

    /** Duplicates the descriptors of all listening sockets. The caller must close them. */
    List<Integer> copyListeningSockets() throws IOException;

    /** Returns the value of a {@code proc.} variable, or null if it is not set. */
    @Nullable Value variable(VariableName name);

    /** Evaluates and sets a {@code proc.} variable. */
    void set(HttpAction.SetVariable variable);

    /** Returns the profiling data of each event loop. */
    List<RunQueue.Profile> profiles();
}
