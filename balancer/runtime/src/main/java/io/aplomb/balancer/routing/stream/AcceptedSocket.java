package io.aplomb.balancer.routing.stream;

import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Properties of a client's socket that rules can read or set. As in HAProxy, a value that the
 * system rejects for lack of privileges is ignored. Confined to the connection's event loop.
 */
public interface AcceptedSocket {

    /** Sets the traffic class, 0..255. */
    void trafficClass(int value);

    /** Sets the mark used by this machine's routing and packet filters. */
    void firewallMark(int value);

    /** Returns the local address, or null for a unix socket. */
    @Nullable IpAddress address();

    int port();

    /** Returns the client's original destination, before any packet filter redirection. */
    @Nullable IpAddress destination();

    int destinationPort();

    /** Returns whether an address belongs to this machine. */
    boolean isLocal(IpAddress address);
}
