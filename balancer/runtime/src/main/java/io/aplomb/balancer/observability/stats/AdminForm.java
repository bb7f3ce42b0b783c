package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The submitted admin form of the statistics page: an action, a backend by name or {@code #id}, and
 * servers of that backend. As in HAProxy, a missing field means no action, and an invalid one is an
 * error.
 *
 * @param servers the server names in submission order
 */
record AdminForm(@Nullable String action, @Nullable String backend, List<String> servers) {

    AdminForm {
        servers = List.copyOf(servers);
    }

    /** Parses an {@code application/x-www-form-urlencoded} body, ignoring unknown fields. */
    static AdminForm parse(String body) {
        String action = null;
        String backend = null;
        List<String> servers = new ArrayList<>();
        for (String pair : body.split("&", -1)) {
            int equals = Math.max(0, pair.indexOf('='));
            String value = decoded(pair.substring(Math.min(equals + 1, pair.length())));
            switch (pair.substring(0, equals)) {
                case "action" -> action = value;
                case "b" -> backend = value;
                case "s" -> servers.add(value);
                default -> {
                    // Ignore unknown fields, which a newer page may send.
                }
            }
        }
        return new AdminForm(action, backend, servers);
    }

    /** Decodes a value. An invalid escape yields an empty string, which matches nothing. */
    private static String decoded(String value) {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException invalidEscape) {
            return "";
        }
    }

    ActionResult perform(RunningProxies proxies, ServerControl control) {
        ServerAction wanted = action == null ? null : ServerAction.ofForm(action);
        BackendRuntime target = backend == null ? null : find(backend, proxies);
        boolean unknown = (action != null && wanted == null) || (backend != null && target == null);
        if (unknown) {
            return ActionResult.ERRP;
        }
        if (wanted == null || target == null || servers.isEmpty()) {
            return ActionResult.NONE;
        }
        return perform(wanted, target, control);
    }

    private ActionResult perform(
            ServerAction wanted, BackendRuntime target, ServerControl control) {
        int known = 0;
        boolean done = false;
        for (String name : servers) {
            ServerRuntime server = target.server(name);
            if (server != null) {
                known++;
                done |= wanted.apply(server, control);
            }
        }
        if (known == 0) {
            return ActionResult.ERRP;
        }
        if (!done) {
            return ActionResult.NONE;
        }
        return known == servers.size() ? ActionResult.DONE : ActionResult.PART;
    }

    private static @Nullable BackendRuntime find(String backend, RunningProxies proxies) {
        if (!backend.startsWith("#")) {
            return proxies.backend(backend);
        }
        String id = backend.substring(1);
        return proxies.backends().stream()
                .filter(each -> Integer.toString(each.id()).equals(id))
                .findFirst()
                .orElse(null);
    }
}
