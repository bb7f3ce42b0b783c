package io.aplomb.balancer.engine;

import io.aplomb.balancer.admin.dynamic.SavedStates;
import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.LogTarget;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.RouteName;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.balancer.model.ServerName.InitAddress;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.AdminMode;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.Descriptors;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Initial addresses of servers configured by host name (manual 5.2 "init-addr"). They are resolved
 * before a configuration is applied, so that no event loop waits for DNS. Log destinations are only
 * checked to be resolvable.
 */
final class InitialAddresses {

    private final Map<String, IpAddress> systemResults = new HashMap<>();

    /** Addresses by server line. Servers that are still unresolved have no entry. */
    private final IdentityHashMap<Server, EndpointSpec> addresses = new IdentityHashMap<>();

    private InitialAddresses() {}

    /**
     * Resolves all names. Blocks.
     *
     * @param previous the running configuration; servers managed by resolvers keep their current
     *     address
     * @throws ServerStartException for the first name that cannot be resolved
     */
    static InitialAddresses resolve(
            ProxyConfig config, @Nullable RunningProxies previous, SavedStates saved)
            throws ServerStartException {
        InitialAddresses names = new InitialAddresses();
        for (LogTarget target : logTargets(config)) {
            check(target.destination());
        }
        for (Proxy proxy : config.proxies()) {
            if (proxy.backend() == null) {
                continue;
            }
            for (Server server : proxy.backend().servers()) {
                ServerRuntime before =
                        previous == null ? null : previous.server(proxy.name(), server.name());
                if (before == null || !names.keepResolvedAddress(server, before)) {
                    names.add(server, saved.lastAddress(server));
                }
            }
        }
        return names;
    }

    /**
     * Returns the initial address of a server added at run time, or null if it must wait for one.
     */
    static @Nullable EndpointSpec firstAddress(Server server) throws ServerStartException {
        InitialAddresses names = new InitialAddresses();
        names.add(server, null);
        return names.addresses.get(server);
    }

    /** Returns all log targets of the configuration. */
    static Set<LogTarget> logTargets(ProxyConfig config) {
        Set<LogTarget> targets = new LinkedHashSet<>(config.global().logTargets());
        for (Proxy proxy : config.proxies()) {
            targets.addAll(proxy.log().targets());
            BackendPart backend = proxy.backend();
            if (backend != null && backend.fastCgi() != null) {
                targets.addAll(backend.fastCgi().errorLog());
            }
        }
        config.peers().values().forEach(section -> targets.addAll(section.log()));
        config.logs().forwards().forEach(section -> targets.addAll(section.targets()));
        return targets;
    }

    private static void check(LogTarget.Destination destination) throws ServerStartException {
        if (destination
                instanceof LogTarget.Destination.Socket(EndpointSpec.Host host, boolean _)) {
            try {
                InetAddress.getByName(host.name());
            } catch (UnknownHostException e) {
                throw new ServerStartException(
                        null, "log: could not resolve address '%s'".formatted(host.name()), e);
            }
        }
        if (destination instanceof LogTarget.Destination.Descriptor(int number)
                && !Descriptors.isOpen(number)) {
            throw new ServerStartException(
                    null, "log: descriptor %d is not open".formatted(number));
        }
    }

    /**
     * Keeps the address that resolvers found for a server. Returns false if there is none to keep.
     */
    private boolean keepResolvedAddress(Server server, ServerRuntime before) {
        ServerName naming = server.naming();
        boolean watched =
                naming != null
                        && naming.resolvers() != null
                        && server.endpoint().equals(before.config().endpoint())
                        && before.address() != null;
        if (!watched) {
            return false;
        }
        Set<AdminMode> modes =
                before.backendRuntime().read(before, health -> Set.copyOf(health.admin()));
        if (!modes.contains(AdminMode.RESOLUTION_MAINT)) {
            addresses.put(server, before.endpoint());
        }
        return true;
    }

    private void add(Server server, @Nullable EndpointSpec last) throws ServerStartException {
        ServerName naming = server.naming();
        if (naming == null || !(server.endpoint() instanceof EndpointSpec.Host(_, int port))) {
            return;
        }
        for (InitAddress method : naming.initAddresses()) {
            if (method instanceof InitAddress.Last && last != null) {
                addresses.put(server, last);
                return;
            }
            IpAddress address =
                    switch (method) {
                        case InitAddress.Literal(IpAddress literal) -> literal;
                        case InitAddress.Libc() -> resolveWithSystem(naming.name());
                        case InitAddress.Deferred(), InitAddress.Last() -> null;
                    };
            if (address != null) {
                addresses.put(server, new EndpointSpec.Inet(address, port));
            }
            if (address != null || method instanceof InitAddress.Deferred) {
                return;
            }
        }
        throw new ServerStartException(
                server.position(),
                "server '%s': could not resolve address '%s'"
                        .formatted(server.name(), naming.name()));
    }

    private @Nullable IpAddress resolveWithSystem(String name) {
        IpAddress known = systemResults.get(name);
        if (known != null) {
            return known;
        }
        try {
            IpAddress found = IpAddress.ofBytes(InetAddress.getByName(name).getAddress());
            systemResults.put(name, found);
            return found;
        } catch (UnknownHostException unknown) {
            return null;
        }
    }

    /** Assigns the addresses to the servers, and puts unresolved servers into maintenance. */
    void applyTo(RunningProxies proxies) {
        for (BackendRuntime backend : proxies.backends()) {
            for (ServerRuntime server : backend.servers()) {
                if (server.hostName() == null || RouteName.of(server.hostName()) != null) {
                    continue;
                }
                EndpointSpec endpoint = addresses.get(server.config());
                if (endpoint == null) {
                    backend.change(server, ServerHealth::initializeUnresolved);
                } else {
                    server.moveTo(endpoint);
                }
            }
        }
    }
}
