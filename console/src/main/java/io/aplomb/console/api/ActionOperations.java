package io.aplomb.console.api;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.MembershipVerb;
import io.aplomb.api.platform.Action.MonitorVerb;
import io.aplomb.api.platform.Action.NodeVerb;
import io.aplomb.api.platform.Action.ResourceVerb;
import io.aplomb.api.platform.Action.ServerVerb;
import io.aplomb.api.platform.Outcome;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.Operation.Handler;
import io.aplomb.console.api.Operation.Method;
import io.aplomb.console.api.Operation.Note;
import io.aplomb.console.http.RefusedException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What may be done to what runs: an operation for each verb of {@link Action}. */
final class ActionOperations {

    private static final int MAX_WEIGHT = 256;

    private final Services services;

    ActionOperations(Services services) {
        this.services = services;
    }

    /** Where a resource is to go; empty leaves it to the cluster. */
    record ToNode(Optional<String> toNode) {}

    /** Of which load balancer; empty for all that have the server. */
    record OnMachine(Optional<String> machine) {}

    /** From 0 to 256. */
    record NewWeight(int weight, Optional<String> machine) {}

    /** With the parameters of a {@code server} line, such as {@code check weight 2}. */
    record NewServer(
            String name, String address, Optional<String> parameters, Optional<String> machine) {}

    /** With all that a named {@code defaults} section says. */
    record NewBackend(String name, String defaults, Optional<String> machine) {}

    void addTo(Operations table) {
        for (NodeVerb verb : NodeVerb.values()) {
            post(
                    table,
                    "/nodes/{node}/" + word(verb),
                    role(verb),
                    summary(verb),
                    Optional.empty(),
                    call -> onNode(call, verb));
        }
        for (ResourceVerb verb : ResourceVerb.values()) {
            post(
                    table,
                    "/resources/{id}/" + word(verb),
                    Role.OPERATOR,
                    summary(verb),
                    verb == ResourceVerb.MOVE ? Optional.of(ToNode.class) : Optional.empty(),
                    call -> onResource(call, verb));
        }
        for (ServerVerb verb : ServerVerb.values()) {
            post(
                    table,
                    "/servers/{backend}/{server}/" + word(verb),
                    Role.OPERATOR,
                    summary(verb),
                    Optional.of(OnMachine.class),
                    call -> onServer(call, verb));
        }
        post(
                table,
                "/servers/{backend}/{server}/weight",
                Role.OPERATOR,
                "Gives a server another weight until the load balancer starts again.",
                Optional.of(NewWeight.class),
                this::weight);
        addMembership(table);
        post(
                table,
                "/virtual-ips/{name}/hand-over",
                Role.OPERATOR,
                "The machine that has this virtual address hands it to the next one.",
                Optional.empty(),
                this::handOver);
        for (MonitorVerb verb : MonitorVerb.values()) {
            post(
                    table,
                    "/monitors/{group}/{service}/" + word(verb),
                    Role.OPERATOR,
                    summary(verb),
                    Optional.empty(),
                    call -> onMonitor(call, verb));
        }
    }

    /** What sends traffic to new places is a change of the configuration, and needs an admin. */
    private void addMembership(Operations table) {
        post(
                table,
                "/servers/{backend}",
                Role.ADMIN,
                "Adds a server until the next reload; it takes part at once.",
                Optional.of(NewServer.class),
                this::addServer);
        post(
                table,
                "/servers/{backend}/{server}/delete",
                Role.ADMIN,
                "Deletes a server that is in maintenance and serves nobody.",
                Optional.of(OnMachine.class),
                this::deleteServer);
        post(
                table,
                "/backends",
                Role.ADMIN,
                "Adds a backend until the next reload, unpublished.",
                Optional.of(NewBackend.class),
                this::addBackend);
        post(
                table,
                "/backends/{backend}/publish",
                Role.OPERATOR,
                "Frontends may choose the backend.",
                Optional.of(OnMachine.class),
                call -> onBackend(call, MembershipVerb.PUBLISH));
        post(
                table,
                "/backends/{backend}/unpublish",
                Role.OPERATOR,
                "Frontends pass over the backend.",
                Optional.of(OnMachine.class),
                call -> onBackend(call, MembershipVerb.UNPUBLISH));
        post(
                table,
                "/backends/{backend}/delete",
                Role.ADMIN,
                "Deletes an unpublished backend without servers.",
                Optional.of(OnMachine.class),
                call -> onBackend(call, MembershipVerb.DELETE_BACKEND));
    }

    private static void post(
            Operations table,
            String path,
            Role role,
            String summary,
            Optional<Class<? extends Record>> body,
            Handler handler) {
        table.add(
                new Operation(
                        Method.POST,
                        path,
                        Optional.of(role),
                        summary,
                        List.of(),
                        body,
                        Outcome.class,
                        Note.BEFORE,
                        handler));
    }

    private Reply onNode(Call call, NodeVerb verb) throws IOException, RefusedException {
        names().node(call.name("node"));
        return act(call, new Action.OfNode(call.name("node"), verb));
    }

    private Reply onResource(Call call, ResourceVerb verb) throws IOException, RefusedException {
        Names names = names();
        names.resource(call.name("id"));
        Optional<String> toNode =
                verb == ResourceVerb.MOVE ? call.body(ToNode.class).toNode() : Optional.empty();
        if (toNode.isPresent()) {
            names.node(toNode.get());
        }
        return act(call, new Action.OfResource(call.name("id"), verb, toNode));
    }

    private Reply onServer(Call call, ServerVerb verb) throws IOException, RefusedException {
        Optional<String> machine = call.body(OnMachine.class).machine();
        names().server(machine, call.name("backend"), call.name("server"));
        return act(
                call,
                new Action.OfServer(machine, call.name("backend"), call.name("server"), verb));
    }

    private Reply weight(Call call) throws IOException, RefusedException {
        NewWeight wanted = call.body(NewWeight.class);
        if (wanted.weight() < 0 || wanted.weight() > MAX_WEIGHT) {
            throw new RefusedException(
                    RefusedException.BAD_REQUEST, "'weight' is to be from 0 to 256.", "");
        }
        names().server(wanted.machine(), call.name("backend"), call.name("server"));
        return act(
                call,
                new Action.Weight(
                        wanted.machine(),
                        call.name("backend"),
                        call.name("server"),
                        wanted.weight()));
    }

    private Reply addServer(Call call) throws IOException, RefusedException {
        NewServer wanted = call.body(NewServer.class);
        String backend = call.name("backend");
        names().backend(wanted.machine(), backend);
        List<String> words = new ArrayList<>(List.of(wanted.name(), wanted.address()));
        wanted.parameters()
                .filter(text -> !text.isBlank())
                .ifPresent(text -> words.addAll(List.of(text.strip().split("\\s+"))));
        return act(
                call,
                new Action.Membership(wanted.machine(), backend, MembershipVerb.ADD_SERVER, words));
    }

    private Reply deleteServer(Call call) throws IOException, RefusedException {
        Optional<String> machine = call.body(OnMachine.class).machine();
        String backend = call.name("backend");
        String server = call.name("server");
        names().server(machine, backend, server);
        return act(
                call,
                new Action.Membership(
                        machine, backend, MembershipVerb.DELETE_SERVER, List.of(server)));
    }

    private Reply addBackend(Call call) throws IOException, RefusedException {
        NewBackend wanted = call.body(NewBackend.class);
        if (wanted.machine().isPresent()) {
            names().machine(wanted.machine().get());
        }
        return act(
                call,
                new Action.Membership(
                        wanted.machine(),
                        wanted.name(),
                        MembershipVerb.ADD_BACKEND,
                        List.of(wanted.defaults())));
    }

    private Reply onBackend(Call call, MembershipVerb verb) throws IOException, RefusedException {
        Optional<String> machine = call.body(OnMachine.class).machine();
        names().backend(machine, call.name("backend"));
        return act(call, new Action.Membership(machine, call.name("backend"), verb, List.of()));
    }

    private Reply handOver(Call call) throws IOException, RefusedException {
        names().virtualIp(call.name("name"));
        return act(call, new Action.HandOver(call.name("name")));
    }

    private Reply onMonitor(Call call, MonitorVerb verb) throws IOException, RefusedException {
        names().monitor(call.name("group"), call.name("service"));
        return act(call, new Action.OfMonitor(call.name("group"), call.name("service"), verb));
    }

    private Names names() throws IOException {
        return new Names(services.live().picture());
    }

    private Reply act(Call call, Action action) throws IOException {
        Outcome outcome = services.platform().act(action, call.author());
        services.live().lookNow();
        return Json.outcome(outcome);
    }

    private static String word(Enum<?> verb) {
        return verb.name().toLowerCase(Locale.ROOT);
    }

    /** What takes a machine's power or its part in the cluster needs more. */
    private static Role role(NodeVerb verb) {
        return switch (verb) {
            case STANDBY, UNSTANDBY, MAINTENANCE, UNMAINTENANCE, START -> Role.OPERATOR;
            case STOP, FENCE -> Role.ADMIN;
        };
    }

    private static String summary(NodeVerb verb) {
        return switch (verb) {
            case STANDBY -> "Resources leave this node and stay away.";
            case UNSTANDBY -> "Resources may come back to this node.";
            case MAINTENANCE -> "What runs on this node is left alone.";
            case UNMAINTENANCE -> "What runs on this node is looked after again.";
            case START -> "Starts the node's part of the cluster.";
            case STOP -> "The node leaves the cluster in order.";
            case FENCE -> "Cuts the node's power and gives it back.";
        };
    }

    private static String summary(ResourceVerb verb) {
        return switch (verb) {
            case MOVE -> "The resource goes to the node named, or away from where it is.";
            case CLEAR -> "The resource may run again where it was moved away from.";
            case CLEANUP -> "Past failures of the resource are forgotten, and it is tried again.";
            case ENABLE -> "The resource is to run.";
            case DISABLE -> "The resource is to be stopped.";
            case RESTART -> "The resource is stopped, then started where it was.";
        };
    }

    private static String summary(ServerVerb verb) {
        return switch (verb) {
            case READY -> "The server takes part again.";
            case DRAIN -> "The server gets nobody new; those who are there stay.";
            case MAINTENANCE -> "The server gets nobody, and is not checked.";
        };
    }

    private static String summary(MonitorVerb verb) {
        return switch (verb) {
            case ENABLE -> "The service is monitored again.";
            case DISABLE -> "The service is monitored no more, and nobody is told.";
            case ACKNOWLEDGE -> "You look after it: alerts end until the service is up again.";
            case TEST -> "The service is asked now.";
        };
    }
}
