package io.aplomb.balancer.service;

import static io.aplomb.linux.Capabilities.Capability.CAP_NET_ADMIN;
import static io.aplomb.linux.Capabilities.Capability.CAP_NET_RAW;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.ConnectOptions;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.Server;
import io.aplomb.linux.Capabilities;
import java.io.IOException;
import java.util.Optional;

/**
 * Checks that the process keeps the privilege that {@code usesrc} needs for every server
 * connection.
 */
final class UsesrcCheck {

    private UsesrcCheck() {}

    /**
     * Returns why this process cannot serve the configuration; empty if it can.
     *
     * @param dropsRoot whether it is about to drop root, and with it all capabilities
     */
    static Optional<String> refusal(ProxyConfig config, boolean dropsRoot) {
        return config.proxies().stream()
                .filter(UsesrcCheck::usesForeignSource)
                .findFirst()
                .filter(_ -> dropsRoot || !permitted())
                .map(UsesrcCheck::advice);
    }

    private static String advice(Proxy proxy) {
        return "'usesrc' in '"
                + proxy.name()
                + "' needs root, CAP_NET_RAW or CAP_NET_ADMIN while the program runs: remove 'user'"
                + " and 'uid', and let the service manager choose the user (systemd: User= and"
                + " AmbientCapabilities=CAP_NET_RAW)";
    }

    private static boolean usesForeignSource(Proxy proxy) {
        BackendPart backend = proxy.backend();
        return backend != null
                && backend.servers().stream().anyMatch(UsesrcCheck::usesForeignSource);
    }

    private static boolean usesForeignSource(Server server) {
        ConnectOptions.Source source = server.connect().source();
        return source != null && source.foreign() != null;
    }

    private static boolean permitted() {
        try {
            return Capabilities.missing(CAP_NET_RAW, CAP_NET_ADMIN).size() < 2;
        } catch (IOException unknown) {
            return true;
        }
    }
}
