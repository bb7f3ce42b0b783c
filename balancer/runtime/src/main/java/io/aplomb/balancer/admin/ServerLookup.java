package io.aplomb.balancer.admin;

import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Resolver for the {@code backend/server} argument of many commands. Each part is a name or {@code
 * #id}.
 */
final class ServerLookup {

    private ServerLookup() {}

    /**
     * Runs the command on the named server and returns its response, or an error message if the
     * lookup fails.
     */
    static String with(
            RuntimeCommands.Context context,
            List<String> arguments,
            Function<ServerRuntime, String> command) {
        String name = arguments.isEmpty() ? "" : arguments.getFirst();
        int slash = name.indexOf('/');
        if (slash <= 0 || slash == name.length() - 1) {
            return "Require 'backend/server'.\n";
        }
        BackendRuntime backend = backend(context.running().get(), name.substring(0, slash));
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
    static @Nullable BackendRuntime backend(RunningProxies all, String nameOrId) {
        return nameOrId.startsWith("#")
                ? all.backends().stream()
                        .filter(each -> nameOrId.equals("#" + each.id()))
                        .findAny()
                        .orElse(null)
                : all.backend(nameOrId);
    }

    /** Returns the server with the given name or {@code #id}, or null. */
    static @Nullable ServerRuntime server(BackendRuntime backend, String nameOrId) {
        return nameOrId.startsWith("#")
                ? backend.servers().stream()
                        .filter(each -> nameOrId.equals("#" + each.id()))
                        .findAny()
                        .orElse(null)
                : backend.server(nameOrId);
    }
}
