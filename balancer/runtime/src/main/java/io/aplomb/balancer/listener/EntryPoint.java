package io.aplomb.balancer.listener;

import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;
import io.aplomb.balancer.transport.Addresses;
import io.aplomb.balancer.transport.TcpMetrics;
import io.aplomb.http.HttpHead;
import io.netty.channel.Channel;
import java.net.SocketAddress;

/**
 * One listening address of a frontend, as seen by the connections of one loop in one configuration.
 * It also tracks their connection slots.
 */
public final class EntryPoint {

    /** Admission state shared by all loops. */
    public interface SharedAdmission {
        /** Returns this loop's entry point in the active configuration. */
        EntryPoint newest(EntryPoint previous);

        /** Returns whether the address was closed, or a reload changed its admission settings. */
        boolean isClosed();

        /** Acquires a slot regardless of limits, for a connection that a reload moved here. */
        void acquireSlot();

        /** Releases the slot of a connection that has ended. */
        void releaseSlot();
    }

    private final SessionContext session;
    private final ListenerRuntime listener;
    private final SharedAdmission admission;

    public EntryPoint(SessionContext session, ListenerRuntime listener, SharedAdmission admission) {
        this.session = session;
        this.listener = listener;
        this.admission = admission;
    }

    public SessionContext session() {
        return session;
    }

    public ListenerRuntime listener() {
        return listener;
    }

    public FrontendRuntime frontend() {
        return listener.frontendRuntime();
    }

    public boolean isHttp() {
        return frontend().config().mode() == Proxy.Mode.HTTP;
    }

    /**
     * Returns whether {@code option tcp-smart-accept} applies. It is on by default for cleartext
     * HTTP.
     */
    public boolean delaysFirstAck() {
        Boolean configured = listener.bind().options().smartAccept();
        return configured == null ? isHttp() && listener.bind().tls() == null : configured;
    }

    /** Creates a stream for a new session. */
    public Stream newStream() {
        return new Stream(
                session.environment(),
                new HttpHead(session.headLimits()),
                new HttpHead(session.headLimits()));
    }

    /** Returns the entry point that replaced this one in a reload, or this one. */
    public EntryPoint newest() {
        return admission.newest(this);
    }

    public boolean isClosed() {
        return admission.isClosed();
    }

    public void acquireSlot() {
        admission.acquireSlot();
    }

    public void releaseSlot() {
        admission.releaseSlot();
    }

    /** Fills in a client's addresses. */
    public void describe(Channel channel, StreamConnection client) {
        SocketAddress remote = channel.remoteAddress();
        client.accepted(
                new ClientSocket(channel),
                Addresses.ipOf(remote),
                Addresses.portOf(remote),
                isHttp() ? 1 : 0);
        client.tcp(() -> TcpMetrics.of(channel));
    }
}
