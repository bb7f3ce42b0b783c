package io.aplomb.balancer.admin.dynamic;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.balancer.model.ServersFile;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.tls.LoadedTlsContexts;
import io.aplomb.balancer.tls.TlsLoadException;
import io.aplomb.balancer.upstream.check.HealthChecks;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.base.SourcePosition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds and deletes servers of a running configuration (management guide 9.3, "add server" and "del
 * server"), with HAProxy's error messages. Thread-safe: changes synchronize on the {@link
 * RunningProxies}. Must not be called on an event loop.
 */
public final class ServerChanges {

    /** Host name syntax of RFC 1035 section 2.3.4. A leading underscore would denote a service. */
    private static final Pattern HOST_NAME =
            Pattern.compile("(?=[^_].{0,253}$)[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?");

    private final RunningProxies proxies;
    private final HealthChecks checks;
    private final LoadedTlsContexts tls;
    private final Context context;

    /** Operations that server changes need from the rest of the proxy. */
    public interface Context {
        /**
         * Resolves the initial address of a server with a host name, blocking meanwhile. Returns
         * null if the server must wait for an address.
         */
        @Nullable EndpointSpec firstAddress(Server server) throws RefusedChangeException;

        /** Updates name resolution after the set of server host names has changed. */
        void watchNames();

        /** Closes the idle connections to a server. */
        void closeIdle(ServerRuntime server);
    }

    /**
     * A validated server whose installation cannot fail. If the address is null, the server waits
     * for resolution.
     */
    record Prepared(Server line, @Nullable EndpointSpec address) {}

    public ServerChanges(
            RunningProxies proxies, HealthChecks checks, LoadedTlsContexts tls, Context context) {
        this.proxies = proxies;
        this.checks = checks;
        this.tls = tls;
        this.context = context;
    }

    /** Returns the proxies that this instance changes. */
    public RunningProxies proxies() {
        return proxies;
    }

    /**
     * Adds a server in maintenance mode, with its checks disabled.
     *
     * @param arguments the name, address and parameters
     */
    public void add(String backendName, List<String> arguments) throws RefusedChangeException {
        synchronized (proxies) {
            BackendRuntime backend = backend(backendName);
            if (backend.part().hasFixedWeights()) {
                throw new RefusedChangeException(
                        "Backend must use a dynamic load balancing to support dynamic servers.");
            }
            Set<Integer> ids = ids(backend);
            Server line = proxies.config().parser().server(backendName, arguments, freeId(ids));
            if (backend.server(line.name()) != null) {
                throw new RefusedChangeException(
                        "Already exists a server with the same name in backend.\n");
            }
            install(backend, prepare(backend, line), true);
        }
    }

    /** Deletes a server that is in maintenance and has no connections. */
    public void delete(String backendName, String name) throws RefusedChangeException {
        synchronized (proxies) {
            ServerRuntime server = backend(backendName).server(name);
            if (server == null) {
                throw new RefusedChangeException("No such server.");
            }
            checkUnreferenced(server);
            ServerName naming = server.config().naming();
            if (!server.isDynamic() && naming != null && naming.resolvers() != null) {
                throw referenced();
            }
            if (!server.inMaintenance()) {
                throw new RefusedChangeException(
                        "Only servers in maintenance mode can be deleted.");
            }
            if (server.activeConnections() > 0) {
                throw new RefusedChangeException(
                        "Server still has connections attached to it, cannot remove it.");
            }
            retire(server);
        }
    }

    /**
     * Implements {@code set server ssl} for new traffic connections. Checks keep their configured
     * setting.
     */
    public void useTls(ServerRuntime server, boolean on) throws RefusedChangeException {
        Server line = server.config();
        TlsClient settings =
                line.tls() != null
                        ? line.tls()
                        : proxies.config()
                                .parser()
                                .standbyTls(server.backendRuntime().name(), line.name());
        if (settings == null) {
            throw new RefusedChangeException(
                    server.isDynamic()
                            ? "'set server <srv> ssl' not supported on dynamic servers\n"
                            : "'set server <srv> ssl' cannot be set.  default-server should define ssl settings\n");
        }
        prepareTls(settings, line.position());
        if (line.anyTls() == null) {
            tls.keepInUse(settings);
        }
        server.tls(on ? settings : null);
        context.closeIdle(server);
    }

    /**
     * Implements {@code set server fqdn}. The server keeps its address until the new name resolves.
     */
    public void rename(ServerRuntime server, String hostName) throws RefusedChangeException {
        ServerName naming = server.config().naming();
        if (naming == null || naming.resolvers() == null) {
            throw new RefusedChangeException(
                    "set server <b>/<s> fqdn failed because no resolution is configured.\n");
        }
        if (naming.isService()) {
            throw new RefusedChangeException(
                    "set server <b>/<s> fqdn failed because SRV resolution is configured.\n");
        }
        if (!HOST_NAME.matcher(hostName).matches()) {
            throw new RefusedChangeException(
                    "invalid fqdn '%s' by 'stats socket command'\n".formatted(hostName));
        }
        server.hostName(hostName);
        context.watchNames();
    }

    private BackendRuntime backend(String name) throws RefusedChangeException {
        BackendRuntime backend = proxies.backend(name);
        if (backend == null) {
            throw new RefusedChangeException("No such backend.");
        }
        return backend;
    }

    static Set<Integer> ids(BackendRuntime backend) {
        return backend.servers().stream()
                .map(ServerRuntime::id)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the lowest free id and adds it to the set. */
    static int freeId(Set<Integer> taken) {
        int id = 1;
        while (!taken.add(id)) {
            id++;
        }
        return id;
    }

    void checkUnreferenced(ServerRuntime server) throws RefusedChangeException {
        boolean named =
                server.backendRuntime().part().useServers().stream()
                        .anyMatch(rule -> rule.serverName().source().equals(server.name()));
        if (named
                || checks.isTracked(server)
                || proxies.config()
                        .parser()
                        .isReferenced(server.backendRuntime().name(), server.name())) {
            throw referenced();
        }
    }

    private static RefusedChangeException referenced() {
        return new RefusedChangeException(
                "This server cannot be removed at runtime due to other configuration elements pointing to it.");
    }

    Prepared prepare(BackendRuntime backend, Server line) throws RefusedChangeException {
        for (ServerRuntime other : backend.servers()) {
            if (other.id() == line.id() && !other.name().equals(line.name())) {
                SourcePosition at = other.config().position();
                throw new RefusedChangeException(
                        "'id' : custom id %d already used at %s:%d ('server %s').\n"
                                .formatted(line.id(), at.file(), at.line(), other.name()));
            }
        }
        if (line.track() != null) {
            checkTrackable(backend, line.track());
        }
        prepareTls(line.anyTls(), line.position());
        return new Prepared(
                line,
                line.endpoint() instanceof EndpointSpec.Host
                        ? context.firstAddress(line)
                        : line.endpoint());
    }

    private void prepareTls(@Nullable TlsClient settings, SourcePosition position)
            throws RefusedChangeException {
        try {
            tls.prepare(settings, position);
        } catch (TlsLoadException unusable) {
            throw new RefusedChangeException(unusable.getMessage() + "\n", unusable);
        }
    }

    private void checkTrackable(BackendRuntime backend, String track)
            throws RefusedChangeException {
        int slash = track.indexOf('/');
        String backendName = slash < 0 ? backend.name() : track.substring(0, slash);
        String name = track.substring(slash + 1);
        if (proxies.backend(backendName) == null) {
            throw new RefusedChangeException(
                    "unable to find required proxy '%s' for tracking.\n".formatted(backendName));
        }
        ServerRuntime tracked = proxies.server(backendName, name);
        if (tracked == null) {
            throw new RefusedChangeException(
                    "unable to find required server '%s' for tracking.\n".formatted(name));
        }
        String unable = "unable to use %s/%s for tracking as it ".formatted(backendName, name);
        Server line = tracked.config();
        ServersFile file = tracked.backendRuntime().part().serversFile();
        // Dynamic servers may track only static ones, which rules out cycles.
        if (tracked.isDynamic() || (file != null && file.path().equals(line.position().file()))) {
            throw new RefusedChangeException(unable + "is a dynamic server.\n");
        }
        if (!line.check().enabled() && line.check().agent() == null && line.track() == null) {
            throw new RefusedChangeException(
                    unable + "does not have any check nor agent enabled.\n");
        }
    }

    /** Activates a server, replacing any existing server of the same name. */
    void install(BackendRuntime backend, Prepared prepared, boolean byCommand) {
        ServerRuntime replaced = backend.server(prepared.line().name());
        ServerRuntime server = proxies.newServer(backend, prepared.line());
        if (prepared.address() == null) {
            backend.change(server, ServerHealth::initializeUnresolved);
        } else {
            server.moveTo(prepared.address());
        }
        if (byCommand) {
            server.markDynamic();
            backend.change(server, ServerHealth::initializeAsAdded);
        }
        checks.add(server, tls::forChecks);
        tls.serverAdded(server.config().anyTls());
        proxies.put(server);
        watchNameOf(server);
        if (replaced != null) {
            retire(replaced);
        }
    }

    /** Removes a server. Its active requests finish normally, and queued ones are redispatched. */
    void retire(ServerRuntime server) {
        checks.remove(server);
        proxies.removeServer(server);
        tls.serverDeleted(server.config().anyTls());
        server.backendRuntime().change(server, health -> health.maintain(checks.nowMs()));
        context.closeIdle(server);
        watchNameOf(server);
    }

    private void watchNameOf(ServerRuntime server) {
        ServerName naming = server.config().naming();
        if (naming != null && naming.resolvers() != null) {
            context.watchNames();
        }
    }
}
