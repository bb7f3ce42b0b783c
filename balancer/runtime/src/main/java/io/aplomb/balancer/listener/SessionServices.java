package io.aplomb.balancer.listener;

import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.routing.reply.PreparedReply;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendLog;
import io.aplomb.base.net.IpAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Process services that sessions use. Called on event loops; must not block. */
public interface SessionServices extends BackendLog {

    /**
     * Called when a response starts or, in TCP mode, when the server connects ({@code option
     * logasap}).
     */
    void responseStarted(Stream stream);

    /** Writes the log line of an ended session or request, unless its rules suppress it. */
    void log(Stream stream);

    /**
     * Reports a connection that ended during its handshakes. The stream's client holds the error.
     *
     * @param noData whether the client merely sent nothing
     */
    void connectionFailed(Stream stream, boolean noData);

    /** Logs a line from a FastCGI application's standard error ({@code log-stderr}). */
    void applicationError(FastCgiApp application, String line);

    /** Returns the statistics page of a proxy, or the result of an action on it. */
    PreparedReply statistics(Proxy proxy, Stream stream, boolean mayKeep);

    /** Returns all metrics in the Prometheus text format. */
    PreparedReply metrics(Stream stream, boolean stub, boolean mayKeep);

    /**
     * Resolves a host name with the name servers of a section.
     *
     * @param prefersV4 whether to query IPv4 first
     * @param callback receives the address or null, on any thread
     */
    void lookUp(
            Resolvers section,
            String host,
            boolean prefersV4,
            Consumer<@Nullable IpAddress> callback);
}
