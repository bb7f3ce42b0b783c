package io.aplomb.balancer.haproxy.value;

import io.aplomb.balancer.model.EndpointSpec;

/**
 * Parsed address of a {@code bind}, {@code server}, {@code log} or similar line.
 *
 * @param endpoint the address with its first port, or port 0 if none was written
 * @param ports the form of the port
 * @param lastPort the end of a port range, or else the port itself
 * @param offset the {@code +N} or {@code -N} added to the client's port, or 0
 * @param transport the transport that the prefix forces
 * @param family the address family that the prefix forces
 */
public record Address(
        EndpointSpec endpoint,
        Ports ports,
        int lastPort,
        int offset,
        Transport transport,
        Family family) {

    /** Form in which the port was written. */
    public enum Ports {
        NONE,
        ONE,
        RANGE,
        OFFSET
    }

    /** The prefixes of manual sections 11.2 and 11.3. */
    public enum Transport {
        ANY,
        STREAM,
        DATAGRAM,
        QUIC
    }

    /** The prefixes of manual section 11.1. */
    public enum Family {
        ANY,
        IPV4,
        IPV6,
        UNIX,
        ABSTRACT_UNIX,
        DESCRIPTOR,
        SOCKET_PAIR
    }
}
