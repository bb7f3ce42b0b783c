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

/** What sessions ask of the program around them. Called on event loops; must not block. */
public interface SessionServices extends BackendLog {

    /** A server's answer begins, or its connection is there for TCP: {@code option logasap}. */
    void begun(Stream stream);

    /** The session or request is over: writes its log line, if its rules want one. */
    void log(Stream stream);

    /**
     * A connection ended in its handshakes; its error is that of the stream's client.
     *
     * @param silence whether the client just said too little
     */
    void connectionFailed(Stream stream, boolean silence);

    /** An application wrote a line to its standard error ({@code log-stderr}). */
    void applicationError(FastCgiApp application, String line);

    /** The statistics page of a proxy, or what an action on it comes to. */
    PreparedReply statistics(Proxy proxy, Stream stream, boolean mayKeep);

    /** All metrics in the text format of Prometheus. */
    PreparedReply metrics(Stream stream, boolean stub, boolean mayKeep);

    /**
     * Asks the name servers of a section for an address of a host.
     *
     * @param prefersV4 which family is asked for first
     * @param then hears it, or null when there is none; on any thread
     */
    void lookUp(
            Resolvers section, String host, boolean prefersV4, Consumer<@Nullable IpAddress> then);
}
