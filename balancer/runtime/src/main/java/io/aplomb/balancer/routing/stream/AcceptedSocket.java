package io.aplomb.balancer.routing.stream;

import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * What rules may ask of the socket of a client, and set on it. A number that the system does not
 * take, for want of a privilege, changes nothing, as in HAProxy. For the loop of the connection.
 */
public interface AcceptedSocket {

    /** The traffic class, 0..255. */
    void trafficClass(int value);

    /** The mark that routing and filters of this machine see. */
    void firewallMark(int value);

    /** Its own end; null for a unix socket. */
    @Nullable IpAddress address();

    int port();

    /** Where the client wanted to go, before the packet filter redirected it. */
    @Nullable IpAddress destination();

    int destinationPort();

    /** Whether an address is this machine's. */
    boolean isLocal(IpAddress address);
}
