package io.aplomb.balancer.service;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Outcome;
import io.aplomb.balancer.engine.ProxyServer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Adds and deletes servers and backends for the console, using runtime API commands. */
record MembershipActions(ProxyServer server) {

    /** Excludes the characters that separate arguments or commands in the runtime API. */
    private static final Pattern WORD = Pattern.compile("[!-~&&[^;\\\\]]+");

    /** Executes the action. Returns empty if this load balancer does not have the backend. */
    Optional<Outcome> act(Action.Membership change) {
        String backend = change.backend();
        if (change.verb() != Action.MembershipVerb.ADD_BACKEND
                && server.engine().proxies().backend(backend) == null) {
            return Optional.empty();
        }
        if (!WORD.matcher(backend).matches()
                || !change.arguments().stream().allMatch(WORD.asMatchPredicate())) {
            return Optional.of(
                    new Outcome(false, "arguments must be ASCII without spaces, ';' and '\\'"));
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

    private Outcome addServer(String backend, List<String> words) {
        Outcome outcome =
                run(
                        "add server " + backend + "/" + String.join(" ", words),
                        "New server registered.");
        if (outcome.done()) {
            String name = backend + "/" + words.getFirst();
            // Each command fails harmlessly if the server has no such check.
            String _ = server.command("enable health " + name + "; enable agent " + name);
            if (!words.subList(1, words.size()).contains("disabled")) {
                String _ = server.command("enable server " + name);
            }
        }
        return outcome;
    }

    private Outcome run(String command, String success) {
        String answer = server.command(command);
        return new Outcome(answer.equals(success), answer);
    }
}
