package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.base.net.IpAddress;

/**
 * The header field that reports the proxy's view of a server to that server (manual 4.2,
 * "http-check send-state").
 */
final class ServerStateHeader {

    static final String NAME = "x-haproxy-server-state";

    private ServerStateHeader() {}

    /**
     * Returns the current field value.
     *
     * @param node the local node name
     */
    static String of(ServerRuntime server, String node) {
        BackendRuntime backend = server.backendRuntime();
        String value =
                "%s; address=%s; port=%s; name=%s/%s; node=%s; weight=%d/%d; scur=%d/%d; qcur=%d"
                        .formatted(
                                backend.read(server, ServerHealth::stateForServer),
                                address(server.endpoint()),
                                port(server.endpoint()),
                                backend.name(),
                                server.name(),
                                node,
                                server.shownWeight(),
                                backend.usableWeight(),
                                server.sessions().current(),
                                Math.max(0, backend.sessions().current() - backend.queued()),
                                server.queued());
        int throttle = server.throttlePercent();
        return throttle < 100 ? value + "; throttle=" + throttle + "%" : value;
    }

    private static String address(EndpointSpec endpoint) {
        return switch (endpoint) {
            case EndpointSpec.Inet(IpAddress address, int _) ->
                    address == null ? "0.0.0.0" : address.toString();
            case EndpointSpec.Host(String name, int _) -> name;
            case EndpointSpec.Unix _, EndpointSpec.AbstractUnix _, EndpointSpec.Descriptor _ ->
                    "unix";
        };
    }

    private static String port(EndpointSpec endpoint) {
        return switch (endpoint) {
            case EndpointSpec.Inet(IpAddress _, int port) -> Integer.toString(port);
            case EndpointSpec.Host(String _, int port) -> Integer.toString(port);
            case EndpointSpec.Unix _, EndpointSpec.AbstractUnix _, EndpointSpec.Descriptor _ ->
                    "unix";
        };
    }
}
