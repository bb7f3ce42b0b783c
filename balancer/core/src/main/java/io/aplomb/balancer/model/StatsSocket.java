package io.aplomb.balancer.model;

import io.aplomb.base.net.IpAddress;

/**
 * A {@code stats socket} line: a listener for the runtime API.
 *
 * @param bind the listener, without TLS or PROXY protocol
 * @param exposesListeners {@code expose-fd listeners}: clients may retrieve the listening sockets
 */
public record StatsSocket(
        Bind bind, Level level, boolean exposesListeners, SeverityOutput severityOutput) {

    /** Format of the syslog severity in replies. */
    public enum SeverityOutput {
        NONE,
        NUMBER,
        STRING
    }

    /**
     * Privilege level of the socket's clients, in ascending order (HAProxy management.txt, section
     * 9.3).
     */
    public enum Level {
        USER,
        OPERATOR,
        ADMIN
    }

    /**
     * Returns the listening address with its family prefix, such as {@code unix@/run/admin.sock}.
     */
    public String address() {
        EndpointSpec endpoint = bind.endpoint();
        return switch (endpoint) {
            case EndpointSpec.Unix(String path) -> "unix@" + path;
            case EndpointSpec.Inet(IpAddress ip, int _) ->
                    (ip != null && ip.v6() ? "ipv6@" : "ipv4@") + endpoint.text();
            case EndpointSpec.Host _, EndpointSpec.AbstractUnix _, EndpointSpec.Descriptor _ ->
                    endpoint.text();
        };
    }
}
