package io.aplomb.balancer.admin;

import io.aplomb.balancer.admin.dynamic.ServerChanges;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Runtime API commands that add and remove servers (HAProxy 2.6) and backends (later versions). */
final class MembershipCommands {
    private static final String NO_NAME = "Require 'backend/server'.";

    private final ServerChanges changes;
    private final RunningProxies proxies;

    MembershipCommands(ServerChanges changes) {
        this.changes = changes;
        this.proxies = changes.proxies();
    }

    String addServer(List<String> arguments) throws RefusedChangeException {
        List<String> tokens = split(arguments);
        changes.add(tokens.getFirst(), tokens.subList(1, tokens.size()));
        return "New server registered.\n";
    }

    String deleteServer(List<String> arguments) throws RefusedChangeException {
        List<String> tokens = split(arguments);
        changes.delete(tokens.getFirst(), tokens.get(1));
        return "Server deleted.";
    }

    /** Returns the arguments with {@code backend/server} split in two and ids replaced by names. */
    private List<String> split(List<String> arguments) throws RefusedChangeException {
        if (arguments.isEmpty() || !arguments.getFirst().matches("[^/]*/.+")) {
            throw new RefusedChangeException(NO_NAME);
        }
        List<String> tokens = new ArrayList<>(List.of(arguments.getFirst().split("/", 2)));
        BackendRuntime backend = ServerLookup.backend(proxies, tokens.getFirst());
        if (backend != null) {
            tokens.set(0, backend.name());
            ServerRuntime server = ServerLookup.server(backend, tokens.get(1));
            if (server != null) {
                tokens.set(1, server.name());
            }
        }
        tokens.addAll(arguments.subList(1, arguments.size()));
        return tokens;
    }

    /** Runs {@code add backend NAME from DEFAULTS [mode http|tcp]}. */
    String addBackend(List<String> arguments) throws RefusedChangeException {
        if (!String.join("\n", arguments).matches(".+\nfrom\n.+(\nmode\n(http|tcp))?")) {
            throw new RefusedChangeException(
                    "Usage: add backend <name> from <defaults> [mode http|tcp].\n");
        }
        String name = arguments.getFirst();
        Proxy.Mode mode =
                arguments.size() > 3
                        ? Proxy.Mode.valueOf(arguments.getLast().toUpperCase(Locale.ROOT))
                        : null;
        synchronized (proxies) {
            if (proxies.backend(name) != null || proxies.frontend(name) != null) {
                throw new RefusedChangeException(
                        "Name '%s' is already used by another proxy.\n".formatted(name));
            }
            int id = proxies.sections().stream().mapToInt(Proxy::id).max().orElse(1) + 1;
            proxies.add(proxies.config().parser().backend(name, arguments.get(2), mode, id));
        }
        return "New backend registered.\n";
    }

    String publish(List<String> arguments, boolean published) throws RefusedChangeException {
        backend(proxies, arguments).published(published);
        return published ? "Backend published.\n" : "Backend unpublished.\n";
    }

    String deleteBackend(List<String> arguments) throws RefusedChangeException {
        synchronized (proxies) {
            BackendRuntime backend = backend(proxies, arguments);
            String obstacle = obstacle(backend);
            if (obstacle != null) {
                throw new RefusedChangeException(obstacle);
            }
            proxies.remove(backend);
        }
        return "Backend deleted.\n";
    }

    private @Nullable String obstacle(BackendRuntime backend) {
        if (backend.config().frontend() != null
                || backend.config().stickTable() != null
                || backend.part().serversFile() != null
                || proxies.isNamedByFrontend(backend.name())) {
            return "This proxy cannot be removed at runtime due to other configuration elements pointing to it.\n";
        }
        if (backend.isPublished()) {
            return "Backend must be unpublished prior to its deletion.\n";
        }
        if (!backend.servers().isEmpty()) {
            return "Only a backend without server can be deleted.\n";
        }
        return backend.connections() > 0 ? "Backend still has attached streams on it.\n" : null;
    }

    /** Returns the backend named by the first argument. */
    static BackendRuntime backend(RunningProxies proxies, List<String> arguments)
            throws RefusedChangeException {
        if (arguments.isEmpty()) {
            throw new RefusedChangeException("A backend name is expected.\n");
        }
        BackendRuntime backend = ServerLookup.backend(proxies, arguments.getFirst());
        if (backend == null) {
            throw new RefusedChangeException("No such backend.\n");
        }
        return backend;
    }
}
