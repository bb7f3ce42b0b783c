package io.aplomb.balancer.admin.dynamic;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.model.RuntimeParser;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.balancer.state.AgentTarget;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initial server states for {@code load-server-state-from-file}. As in HAProxy, an unusable file or
 * line causes only a warning, since no file exists at the first start. Not thread-safe.
 */
public final class SavedStates {
    private static final Logger LOG = LoggerFactory.getLogger(SavedStates.class);

    private final IdentityHashMap<Server, SavedServer> byLine = new IdentityHashMap<>();

    /**
     * Servers whose addresses or ports changed in a reload; their configured values override the
     * saved ones.
     */
    private final Set<Server> edited = Collections.newSetFromMap(new IdentityHashMap<>());

    private SavedStates() {}

    /**
     * Reads the state files of a configuration.
     *
     * @param running the backends before a reload, whose state takes precedence over any file
     */
    public static SavedStates read(
            ProxyConfig config, Collection<BackendRuntime> running, long nowMs) {
        SavedStates states = new SavedStates();
        Map<String, Map<String, SavedServer>> files = new HashMap<>();
        for (Proxy proxy : config.proxies()) {
            BackendPart part = proxy.backend();
            if (part == null || part.serverStateFile() == null || part.servers().isEmpty()) {
                continue;
            }
            states.assign(
                    proxy.name(),
                    part,
                    files.computeIfAbsent(
                            part.serverStateFile(), path -> ofFile(config.parser(), path)));
            List<BackendRuntime> previous =
                    running.stream().filter(each -> each.name().equals(proxy.name())).toList();
            states.assign(proxy.name(), part, parse(proxy.name(), StateText.of(previous, nowMs)));
            previous.forEach(backend -> states.findEdited(part, backend));
        }
        return states;
    }

    private void assign(String backend, BackendPart part, Map<String, SavedServer> known) {
        for (Server server : part.servers()) {
            SavedServer saved = known.get(backend + "/" + server.name());
            if (saved != null) {
                byLine.put(server, saved);
            }
        }
    }

    private void findEdited(BackendPart part, BackendRuntime previous) {
        for (Server server : part.servers()) {
            ServerRuntime before = previous.server(server.name());
            if (before != null && !targets(before.config()).equals(targets(server))) {
                edited.add(server);
            }
        }
    }

    private static List<@Nullable Object> targets(Server line) {
        return Arrays.asList(
                line.endpoint(), line.check().address(), line.check().port(), line.check().agent());
    }

    private static Map<String, SavedServer> ofFile(RuntimeParser parser, String path) {
        try {
            return parse(path, parser.text(path));
        } catch (RefusedChangeException unreadable) {
            LOG.warn("no server state: {}", unreadable.reason());
            return Map.of();
        }
    }

    private static Map<String, SavedServer> parse(String file, String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        Map<String, SavedServer> all = new HashMap<>();
        if (lines.isEmpty() || !lines.getFirst().equals("1")) {
            LOG.warn("{}:1: no server state: expected what 'show servers state' answers", file);
            return all;
        }
        for (int i = 1; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            try {
                SavedServer saved = SavedServer.parse(line);
                all.put(saved.backend() + "/" + saved.name(), saved);
            } catch (IllegalArgumentException malformed) {
                LOG.warn("{}:{}: server state ignored: {}", file, i + 1, malformed.getMessage());
            }
        }
        return all;
    }

    /**
     * Returns the address for {@code init-addr last}, or null if none was saved or the configured
     * host name has changed.
     */
    public @Nullable EndpointSpec lastAddress(Server server) {
        SavedServer saved = byLine.get(server);
        if (saved == null
                || saved.address() == null
                || !(server.endpoint() instanceof EndpointSpec.Host(String name, int port))) {
            return null;
        }
        return saved.renamed() || saved.hostName().equals(name)
                ? new EndpointSpec.Inet(
                        saved.address(), ServerName.isService(name) ? saved.port() : port)
                : null;
    }

    /** Restores the saved states. Must be called before the first check and the first request. */
    public void applyTo(RunningProxies proxies, long nowMs) {
        for (BackendRuntime backend : proxies.backends()) {
            for (ServerRuntime server : backend.servers()) {
                SavedServer saved = byLine.get(server.config());
                if (saved == null) {
                    continue;
                }
                backend.change(server, health -> health.restore(saved.health(), nowMs));
                if (!edited.contains(server.config())) {
                    restoreTargets(server, saved);
                }
                if (saved.renamed() && server.config().naming() != null) {
                    server.hostName(saved.hostName());
                }
            }
        }
    }

    private static void restoreTargets(ServerRuntime server, SavedServer saved) {
        if (server.endpoint() instanceof EndpointSpec.Inet(var address, int port)
                && port != 0
                && saved.port() != 0) {
            server.moveTo(new EndpointSpec.Inet(address, saved.port()));
        }
        if (server.backendRuntime().read(server, ServerHealth::check).enabled()) {
            server.changeCheckTarget(saved.check().over(server.checkTarget()));
        }
        if (server.backendRuntime().read(server, ServerHealth::agent).enabled()) {
            AgentTarget agent = server.agentTarget();
            server.changeAgentTarget(agent.at(saved.agent().over(agent.location())));
        }
    }
}
