package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.value.Address;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Server;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;

/**
 * Handlers for {@code dispatch} and {@code option transparent} (manual 4.2), which set one target
 * for all requests that no cookie routes to a server. The target is modelled as a server with the
 * name that HAProxy logs for no server.
 */
final class DispatchDirectives {

    private DispatchDirectives() {}

    static void register(Registry<ProxyDraft> registry) {
        registry.on(
                "dispatch",
                (line, proxy) -> {
                    ConfigToken token = line.take("an address such as 192.168.1.10:80");
                    Address address = Addresses.server(line, token);
                    if (address.ports() != Address.Ports.ONE) {
                        throw line.error(
                                token, "'dispatch' needs a port", "write: 192.168.1.10:80");
                    }
                    line.end();
                    ServerDraft server = named();
                    server.endpoint = address.endpoint();
                    server.addressAt = token;
                    server.position = token.position();
                    proxy.backend.dispatch = server;
                });
        for (String keyword : new String[] {"transparent", "option transparent"}) {
            registry.onInvertible(keyword, DispatchDirectives::transparent);
        }
    }

    private static void transparent(Line line, ProxyDraft proxy) throws InvalidLineException {
        line.end();
        proxy.backend.transparent = !line.isModified();
    }

    /**
     * Returns a target that connects to the client's original destination, or to the one set by a
     * rule.
     */
    static ServerDraft transparent() {
        ServerDraft server = named();
        server.endpoint = new EndpointSpec.Inet(null, 0);
        server.usesClientPort = true;
        return server;
    }

    private static ServerDraft named() {
        ServerDraft server = new ServerDraft();
        server.name = Server.PLACEHOLDER_NAME;
        server.nonStick = true;
        return server;
    }
}
