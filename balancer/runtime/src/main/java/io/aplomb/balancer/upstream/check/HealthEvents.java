package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.facts.TableView;
import io.aplomb.balancer.observability.trace.Trace;
import io.aplomb.balancer.state.HealthOutcome;
import io.aplomb.balancer.state.ServerRuntime;
import org.jspecify.annotations.Nullable;

/**
 * What the health of servers makes others do, and what checks ask of them. Called on any thread but
 * event loops.
 */
public interface HealthEvents {

    /** A server was checked, or something else happened to it that may have changed it. */
    void look(ServerRuntime server);

    /** A line for the logs of the server's backend; this one on event loops too. */
    void log(ServerRuntime server, HealthOutcome.Line line);

    /** Where checks report what they do, null while nobody traces them. */
    default @Nullable Trace trace() {
        return null;
    }

    /** The stick table of that name for a check's expressions, null for none. */
    default @Nullable TableView table(String name) {
        return null;
    }

    /** Closes the sessions now on this server. */
    void shutdownSessions(ServerRuntime server);

    /** The same for a backup server, because an active one is back. */
    default void shutdownBackupSessions(ServerRuntime backup) {
        shutdownSessions(backup);
    }
}
