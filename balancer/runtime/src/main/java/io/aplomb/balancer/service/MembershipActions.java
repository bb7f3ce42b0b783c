package io.aplomb.balancer.service;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.balancer.engine.ProxyServer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Adds and deletes servers and backends for the console, using runtime API commands. */
record MembershipActions(ProxyServer server) {

    /** Excludes the characters that separate arguments or commands in the runtime API. */
    private static final Pattern SAFE_ARGUMENT = Pattern.compile("[!-~&&[^;\\\\]]+");

    /** Executes the action. Returns empty if this load balancer does not have the backend. */
    Optional<ActionOutcome> act(Action.Membership change) {
        String backend = change.backend();
        if (change.verb() != Action.MembershipVerb.ADD_BACKEND
                && server.engine().proxies().backend(backend) == null) {
            return Optional.empty();
        }
        if (!SAFE_ARGUMENT.matcher(backend).matches()
                || !change.arguments().stream().allMatch(SAFE_ARGUMENT.asMatchPredicate())) {
            return Optional.of(
                    new ActionOutcome(
                            false, "arguments must be ASCII without spaces, ';' and '\\'"));
        }
        String rest = String.join(" ", change.arguments());
        return Optional.of(
                switch (change.verb()) {
                    case ADD_SERVER -> addServer(backend, change.arguments());
                    case DELETE_SERVER ->
                            run("del server " + backend + "/" + rest, "Server deleted.");
                    case ADD_BACKEND ->
                            run(
                                    "add backend " + backend + " from " + rest,
                                    "New backend registered.");
                    case PUBLISH -> run("publish backend " + backend, "Backend published.");
                    case UNPUBLISH -> run("unpublish backend " + backend, "Backend unpublished.");
                    case DELETE_BACKEND -> run("del backend " + backend, "Backend deleted.");
                });
    }

    private ActionOutcome addServer(String backend, List<String> arguments) {
        ActionOutcome outcome =
                run(
                        "add server " + backend + "/" + String.join(" ", arguments),
                        "New server registered.");
        if (outcome.done()) {
            String name = backend + "/" + arguments.getFirst();
            // Each command fails harmlessly if the server has no such check.
            server.command("enable health " + name + "; enable agent " + name);
            if (!arguments.subList(1, arguments.size()).contains("disabled")) {
                server.command("enable server " + name);
            }
        }
        return outcome;
    }

    private ActionOutcome run(String command, String success) {
        String reply = server.command(command);
        return new ActionOutcome(reply.equals(success), reply);
    }
}
