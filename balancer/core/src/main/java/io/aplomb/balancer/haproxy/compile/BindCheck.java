package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Check that no two sections listen on the same socket. */
final class BindCheck {

    private final List<ProxyDraft> proxies;
    private final Findings findings;
    private final Map<String, Taken> taken = new HashMap<>();

    private record Taken(ProxyDraft proxy, BindDraft bind) {}

    BindCheck(List<ProxyDraft> proxies, Findings findings) {
        this.proxies = proxies;
        this.findings = findings;
    }

    void check() {
        for (ProxyDraft proxy : proxies) {
            if (!proxy.hasFrontend() || proxy.disabled) {
                continue;
            }
            for (BindDraft bind : proxy.frontend.binds) {
                bind.endpoints.forEach(endpoint -> listen(proxy, bind, endpoint));
            }
            ids(proxy);
        }
        proxies.forEach(this::ownServers);
    }

    /**
     * Reports servers at an address that this process listens on, which means a loop or an address
     * conflict.
     */
    private void ownServers(ProxyDraft proxy) {
        if (!proxy.hasBackend()) {
            return;
        }
        for (ServerDraft server : proxy.backend.servers) {
            boolean inet =
                    server.endpoint instanceof EndpointSpec.Inet(var address, int port)
                            && address != null
                            && port != 0;
            Taken own = inet ? taken.get(server.endpoint.text()) : null;
            ConfigToken at = server.addressAt;
            if (own != null && at != null && !isChained(server, proxy, own.proxy())) {
                findings.advice(
                        at,
                        "server '%s' has the address that '%s' listens on at %s"
                                .formatted(
                                        server.name,
                                        own.proxy().section.label(),
                                        own.bind().position()),
                        "traffic would loop back to this proxy, unless the address belongs to"
                                + " another machine");
            }
        }
    }

    /**
     * Returns whether a server is another frontend of this process on purpose: its address is a
     * loopback address, and that frontend does not lead back to the server's backend.
     */
    private static boolean isChained(ServerDraft server, ProxyDraft backend, ProxyDraft listener) {
        FrontendDraft frontend = listener.frontend;
        List<ConfigToken> targets = new ArrayList<>(frontend.namedBackends);
        boolean allNamed = targets.size() == frontend.useBackends.size();
        if (frontend.defaultBackend != null) {
            targets.add(frontend.defaultBackend);
        }
        return server.endpoint instanceof EndpointSpec.Inet(var address, int _)
                && address != null
                && address.isLoopback()
                && listener != backend
                && allNamed
                && targets.stream().noneMatch(name -> name.text().equals(backend.section.name()));
    }

    private void listen(ProxyDraft proxy, BindDraft bind, EndpointSpec endpoint) {
        String device = bind.networkInterface == null ? "" : "%" + bind.networkInterface;
        Taken before = taken.putIfAbsent(endpoint.text() + device, new Taken(proxy, bind));
        if (before != null) {
            // Only a warning: HAProxy also starts, and the kernel distributes connections over
            // both sockets.
            findings.warning(
                    bind.addressAt,
                    "'%s' is already listened on by '%s' at %s"
                            .formatted(
                                    endpoint.text(),
                                    before.proxy().section.label(),
                                    before.bind().position()),
                    "connections would be distributed at random: remove one of the lines");
        }
    }

    private void ids(ProxyDraft proxy) {
        Map<Integer, ConfigToken> ids = new HashMap<>();
        for (BindDraft bind : proxy.frontend.binds) {
            if (bind.id != 0 && ids.putIfAbsent(bind.id, bind.addressAt) != null) {
                findings.error(
                        bind.addressAt,
                        "id %d is taken by another bind line".formatted(bind.id),
                        "give it another id");
            }
        }
    }
}
