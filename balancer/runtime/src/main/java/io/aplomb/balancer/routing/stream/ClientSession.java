package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Client state that persists between requests, which is all that an idle connection retains. Any
 * {@link Stream} of the same loop and configuration can {@linkplain Stream#serve serve} it.
 * Confined to that loop.
 */
public final class ClientSession {

    private final StreamConnection client = new StreamConnection();
    private final TrackedCounters tracked;
    private VariableStore variables;

    /** Whether another session owns the variables and clears them. */
    private boolean variablesShared;

    @Nullable ListenerRuntime listener;
    boolean firstRequest = true;
    boolean boundToServer;
    private NginxRequest.@Nullable Connection nginx;

    /** Last server by backend name; null until one is to be preferred. */
    @Nullable Map<String, ServerRuntime> lastServers;

    /** Start of the wait for the next request, in epoch microseconds and monotonic nanoseconds. */
    long idleSinceWallUs;

    long idleSinceNs;

    /** Creates a session that is not open yet. */
    public ClientSession(StreamEnvironment environment) {
        this.tracked = new TrackedCounters(environment);
        this.variables = environment.processVariables().newStore();
    }

    public StreamConnection client() {
        return client;
    }

    public TrackedCounters tracked() {
        return tracked;
    }

    NginxRequest.Connection nginx(StreamEnvironment environment) {
        if (nginx == null) {
            nginx = new NginxRequest.Connection(environment);
        }
        return nginx;
    }

    VariableStore variables() {
        return variables;
    }

    /**
     * Shares the connection details, variables and tracked counters of a multiplexed connection.
     */
    void share(ClientSession parent) {
        client.copy(parent.client);
        variables = parent.variables;
        variablesShared = true;
        tracked.shareSession(parent.tracked);
        nginx = parent.nginx;
        // As in HAProxy: an HTTP/2 client can retry any request.
        firstRequest = false;
    }

    /** Takes over the state of a session from a previous configuration, and closes that session. */
    void takeOver(ClientSession previous) {
        client.copy(previous.client);
        // Keep the same store, because active HTTP/2 streams share it.
        variables = previous.variables;
        variablesShared = previous.variablesShared;
        previous.variablesShared = true;
        tracked.takeOver(previous.tracked);
        firstRequest = previous.firstRequest;
        nginx = previous.nginx;
        boundToServer = previous.boundToServer;
        lastServers = previous.lastServers;
        if (lastServers != null) {
            lastServers.replaceAll((_, server) -> server.newest());
        }
        previous.close();
    }

    /** Releases the session after the connection has closed and its last exchange is logged. */
    public void close() {
        tracked.endSession();
        if (!variablesShared) {
            variables.clear();
        }
        listener = null;
    }
}
