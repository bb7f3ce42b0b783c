package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.facts.TableView;
import io.aplomb.balancer.state.HealthOutcome;
import io.aplomb.balancer.state.ServerRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Callbacks through which health checks notify and query the rest of the proxy. Not called on event
 * loops unless noted.
 */
public interface HealthEvents {

    /**
     * Reports that a server was checked or received another event that may have changed its state.
     */
    void serverUpdated(ServerRuntime server);

    /** Writes a line to the logs of the server's backend. Also called on event loops. */
    void log(ServerRuntime server, HealthOutcome.Line line);

    /** Returns the named stick table for use in check expressions, or null. */
    default @Nullable TableView table(String name) {
        return null;
    }

    /** Closes the server's current sessions. */
    void shutdownSessions(ServerRuntime server);

    /** Closes a backup server's sessions because an active server is up again. */
    default void shutdownBackupSessions(ServerRuntime backup) {
        shutdownSessions(backup);
    }
}
