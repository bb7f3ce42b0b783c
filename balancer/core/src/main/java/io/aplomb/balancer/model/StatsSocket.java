package io.aplomb.balancer.model;

import io.aplomb.base.net.IpAddress;

/**
 * A {@code stats socket} line: where the runtime commands are read.
 *
 * @param bind how it listens; without TLS and PROXY protocol
 * @param exposesListeners {@code expose-fd listeners}: callers may have the listening sockets
 */
public record StatsSocket(
        Bind bind, Level level, boolean exposesListeners, SeverityOutput severityOutput) {

    /** How answers tell their syslog severity. */
    public enum SeverityOutput {
        NONE,
        NUMBER,
        STRING
    }

    /** What a caller of the socket may do, least first (HAProxy manual 9.3 of management.txt). */
    public enum Level {
        USER,
        OPERATOR,
        ADMIN
    }

    /** Where it listens, with its family in front: {@code unix@/run/admin.sock}. */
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
