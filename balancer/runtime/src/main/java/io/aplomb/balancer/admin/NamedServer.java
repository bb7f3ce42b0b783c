package io.aplomb.balancer.admin;

import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Resolver for the {@code backend/server} argument of many commands. Each part is a name or {@code #id}. */
final class NamedServer {

    private NamedServer() {}

    /** Runs the command on the named server and returns its response, or an error message if the lookup fails. */
    static String with(
            RuntimeCommands.Surroundings around,
            List<String> rest,
            Function<ServerRuntime, String> command) {
        String name = rest.isEmpty() ? "" : rest.getFirst();
        int slash = name.indexOf('/');
        if (slash <= 0 || slash == name.length() - 1) {
            return "Require 'backend/server'.\n";
        }
        BackendRuntime backend = backend(around.running().get(), name.substring(0, slash));
        if (backend == null) {
            return "No such backend.\n";
        }
        ServerRuntime server = server(backend, name.substring(slash + 1));
        if (server == null) {
            return "No such server.\n";
        }
        return backend.config().disabled() ? "Proxy is disabled.\n" : command.apply(server);
    }

    /** Returns the backend with the given name or {@code #id}, or null. */
    static @Nullable BackendRuntime backend(RunningProxies all, String word) {
        return word.startsWith("#")
                ? all.backends().stream()
                        .filter(each -> word.equals("#" + each.id()))
                        .findAny()
                        .orElse(null)
                : all.backend(word);
    }

    /** Returns the server with the given name or {@code #id}, or null. */
    static @Nullable ServerRuntime server(BackendRuntime backend, String word) {
        return word.startsWith("#")
                ? backend.servers().stream()
                        .filter(each -> word.equals("#" + each.id()))
                        .findAny()
                        .orElse(null)
                : backend.server(word);
    }
}
