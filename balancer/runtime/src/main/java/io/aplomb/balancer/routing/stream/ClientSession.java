package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a client from one request to the next: all that an idle connection keeps. Any
 * {@link Stream} of its loop and configuration can {@linkplain Stream#serve serve} it. For that
 * loop.
 */
public final class ClientSession {

    private final StreamConnection client = new StreamConnection();
    private final TrackedCounters tracked;
    private VariableStore variables;

    /** Another session ends the variables. */
    private boolean variablesShared;

    @Nullable ListenerRuntime listener;
    boolean firstRequest = true;
    boolean boundToServer;

    /** By the name of their backend; null until one of them is to be preferred. */
    @Nullable Map<String, ServerRuntime> lastServers;

    /** Since when it waits for its next request: microseconds since 1970, and monotonic. */
    long idleSinceWallUs;

    long idleSinceNs;

    /** One that is not open yet. */
    public ClientSession(StreamWorld world) {
        this.tracked = new TrackedCounters(world);
        this.variables = world.processVariables().newStore();
    }

    public StreamConnection client() {
        return client;
    }

    public TrackedCounters tracked() {
        return tracked;
    }

    VariableStore variables() {
        return variables;
    }

    /** It is one of several on a connection, whose facts, variables and counters it shares. */
    void share(ClientSession carrier) {
        client.copy(carrier.client);
        variables = carrier.variables;
        variablesShared = true;
        tracked.shareSession(carrier.tracked);
        // As in HAProxy: a client of HTTP/2 can send any request again.
        firstRequest = false;
    }

    /** Goes on with all that one of a former configuration knew, and ends that one. */
    void takeOver(ClientSession former) {
        client.copy(former.client);
        // The store itself: streams of HTTP/2 that are under way share it.
        variables = former.variables;
        variablesShared = former.variablesShared;
        former.variablesShared = true;
        tracked.takeOver(former.tracked);
        firstRequest = former.firstRequest;
        boundToServer = former.boundToServer;
        lastServers = former.lastServers;
        if (lastServers != null) {
            lastServers.replaceAll((_, server) -> server.newest());
        }
        former.close();
    }

    /** The connection is gone and its last exchange logged. */
    public void close() {
        tracked.endSession();
        if (!variablesShared) {
            variables.clear();
        }
        listener = null;
    }
}
