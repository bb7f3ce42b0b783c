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

    String addServer(List<String> rest) throws RefusedChangeException {
        List<String> words = split(rest);
        changes.add(words.getFirst(), words.subList(1, words.size()));
        return "New server registered.\n";
    }

    String deleteServer(List<String> rest) throws RefusedChangeException {
        List<String> words = split(rest);
        changes.delete(words.getFirst(), words.get(1));
        return "Server deleted.";
    }

    /** Returns the arguments with {@code backend/server} split in two and ids replaced by names. */
    private List<String> split(List<String> rest) throws RefusedChangeException {
        if (rest.isEmpty() || !rest.getFirst().matches("[^/]*/.+")) {
            throw new RefusedChangeException(NO_NAME);
        }
        List<String> words = new ArrayList<>(List.of(rest.getFirst().split("/", 2)));
        BackendRuntime backend = NamedServer.backend(proxies, words.getFirst());
        if (backend != null) {
            words.set(0, backend.name());
            ServerRuntime server = NamedServer.server(backend, words.get(1));
            if (server != null) {
                words.set(1, server.name());
            }
        }
        words.addAll(rest.subList(1, rest.size()));
        return words;
    }

    /** Runs {@code add backend NAME from DEFAULTS [mode http|tcp]}. */
    String addBackend(List<String> rest) throws RefusedChangeException {
        if (!String.join("\n", rest).matches(".+\nfrom\n.+(\nmode\n(http|tcp))?")) {
            throw new RefusedChangeException(
                    "Usage: add backend <name> from <defaults> [mode http|tcp].\n");
        }
        String name = rest.getFirst();
        Proxy.Mode mode =
                rest.size() > 3
                        ? Proxy.Mode.valueOf(rest.getLast().toUpperCase(Locale.ROOT))
                        : null;
        synchronized (proxies) {
            if (proxies.backend(name) != null || proxies.frontend(name) != null) {
                throw new RefusedChangeException(
                        "Name '%s' is already used by another proxy.\n".formatted(name));
            }
            int id = proxies.sections().stream().mapToInt(Proxy::id).max().orElse(1) + 1;
            proxies.add(proxies.config().parser().backend(name, rest.get(2), mode, id));
        }
        return "New backend registered.\n";
    }

    String publish(List<String> rest, boolean published) throws RefusedChangeException {
        backend(proxies, rest).published(published);
        return published ? "Backend published.\n" : "Backend unpublished.\n";
    }

    String deleteBackend(List<String> rest) throws RefusedChangeException {
        synchronized (proxies) {
            BackendRuntime backend = backend(proxies, rest);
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
    static BackendRuntime backend(RunningProxies proxies, List<String> rest)
            throws RefusedChangeException {
        if (rest.isEmpty()) {
            throw new RefusedChangeException("A backend name is expected.\n");
        }
        BackendRuntime backend = NamedServer.backend(proxies, rest.getFirst());
        if (backend == null) {
            throw new RefusedChangeException("No such backend.\n");
        }
        return backend;
    }
}
