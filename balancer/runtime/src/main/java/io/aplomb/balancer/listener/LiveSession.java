package io.aplomb.balancer.listener;

import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.state.ServerRuntime;
import org.jspecify.annotations.Nullable;

/**
 * View of a client connection for code that lists or terminates connections. Call on its event
 * loop.
 */
public interface LiveSession {

    /** Returns the entry point in the configuration that serves the connection. */
    EntryPoint entryPoint();

    /** Returns the number of the current session or request, or -1. */
    long number();

    /** Returns a snapshot of the current session or request, or null. */
    @Nullable SessionView view();

    /** Closes the connection now if it is idle, or else after the current request. */
    void endWhenIdle();

    /** Ends the session if the given server is serving it. */
    void shutDownIfOn(ServerRuntime server, ErrorKind reason);

    /** Selects a server again if the session is still connecting to the given one. */
    void reselectIfAwaiting(ServerRuntime server);

    /** Ends the current session or request, with an error response if possible. */
    void shutDown(ErrorKind reason);

    /** Closes immediately, without a response, as at process shutdown. */
    void terminate();
}
