package io.aplomb.console.api;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.MembershipVerb;
import io.aplomb.api.platform.Action.MonitorVerb;
import io.aplomb.api.platform.Action.NodeVerb;
import io.aplomb.api.platform.Action.ResourceVerb;
import io.aplomb.api.platform.Action.ServerVerb;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.ApiOperation.AuditMode;
import io.aplomb.console.api.ApiOperation.Handler;
import io.aplomb.console.api.ApiOperation.Method;
import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** API operations that act on running services, one for each verb of {@link Action}. */
final class ActionOperations {

    private static final int MAX_WEIGHT = 256;

    private final ApiServices services;

    ActionOperations(ApiServices services) {
        this.services = services;
    }

    /** The destination of a move; empty lets the cluster choose. */
    record ToNode(Optional<String> toNode) {}

    /** The target load balancer; empty for all that have the server. */
    record OnMachine(Optional<String> machine) {}

    /** A server weight, from 0 to 256. */
    record NewWeight(int weight, Optional<String> machine) {}

    /**
     * A server to add, with the parameters of a {@code server} line, such as {@code check weight
     * 2}.
     */
    record NewServer(
            String name, String address, Optional<String> parameters, Optional<String> machine) {}

    /** A backend to add, which inherits from a named {@code defaults} section. */
    record NewBackend(String name, String defaults, Optional<String> machine) {}

    void addTo(RoutingTable table) {
        for (NodeVerb verb : NodeVerb.values()) {
            post(
                    table,
                    "/nodes/{node}/" + pathSegment(verb),
                    role(verb),
                    summary(verb),
                    Optional.empty(),
                    call -> onNode(call, verb));
        }
        for (ResourceVerb verb : ResourceVerb.values()) {
            post(
                    table,
                    "/resources/{id}/" + pathSegment(verb),
                    Role.OPERATOR,
                    summary(verb),
                    hasDestination(verb) ? Optional.of(ToNode.class) : Optional.empty(),
                    call -> onResource(call, verb));
        }
        for (ServerVerb verb : ServerVerb.values()) {
            post(
                    table,
                    "/servers/{backend}/{server}/" + pathSegment(verb),
                    Role.OPERATOR,
                    summary(verb),
                    Optional.of(OnMachine.class),
                    call -> onServer(call, verb));
        }
        post(
                table,
                "/servers/{backend}/{server}/weight",
                Role.OPERATOR,
                "Sets a server's weight until the load balancer restarts.",
                Optional.of(NewWeight.class),
                this::weight);
        addMembership(table);
        post(
                table,
                "/virtual-ips/{name}/hand-over",
                Role.OPERATOR,
                "Hands this virtual IP over from its current owner to the next machine.",
                Optional.empty(),
                this::handOver);
        for (MonitorVerb verb : MonitorVerb.values()) {
            post(
                    table,
                    "/monitors/{group}/{service}/" + pathSegment(verb),
                    Role.OPERATOR,
                    summary(verb),
                    Optional.empty(),
                    call -> onMonitor(call, verb));
        }
    }

    /**
     * Registers the operations on servers and backends. Adding or deleting one amounts to a
     * configuration change and requires the admin role.
     */
    private void addMembership(RoutingTable table) {
        post(
                table,
                "/servers/{backend}",
                Role.ADMIN,
                "Adds a server until the next reload. It receives traffic at once.",
                Optional.of(NewServer.class),
                this::addServer);
        post(
                table,
                "/servers/{backend}/{server}/delete",
                Role.ADMIN,
                "Deletes a server that is in maintenance and has no connections.",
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
                "Lets frontends select the backend.",
                Optional.of(OnMachine.class),
                call -> onBackend(call, MembershipVerb.PUBLISH));
        post(
                table,
                "/backends/{backend}/unpublish",
                Role.OPERATOR,
                "Makes frontends skip the backend.",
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
            RoutingTable table,
            String path,
            Role role,
            String summary,
            Optional<Class<? extends Record>> body,
            Handler handler) {
        table.add(
                new ApiOperation(
                        Method.POST,
                        path,
                        Optional.of(role),
                        summary,
                        List.of(),
                        body,
                        ActionOutcome.class,
                        AuditMode.BEFORE,
                        handler));
    }

    private Reply onNode(ApiCall call, NodeVerb verb) throws IOException, HttpStatusException {
        names().node(call.name("node"));
        return act(call, new Action.OfNode(call.name("node"), verb));
    }

    private Reply onResource(ApiCall call, ResourceVerb verb)
            throws IOException, HttpStatusException {
        NameValidator names = names();
        names.resource(call.name("id"));
        Optional<String> toNode =
                hasDestination(verb) ? call.body(ToNode.class).toNode() : Optional.empty();
        if (toNode.isPresent()) {
            names.node(toNode.get());
        }
        return act(call, new Action.OfResource(call.name("id"), verb, toNode));
    }

    private static boolean hasDestination(ResourceVerb verb) {
        return verb == ResourceVerb.MOVE || verb == ResourceVerb.SWITCHOVER;
    }

    private Reply onServer(ApiCall call, ServerVerb verb) throws IOException, HttpStatusException {
        Optional<String> machine = call.body(OnMachine.class).machine();
        names().server(machine, call.name("backend"), call.name("server"));
        return act(
                call,
                new Action.OfServer(machine, call.name("backend"), call.name("server"), verb));
    }

    private Reply weight(ApiCall call) throws IOException, HttpStatusException {
        NewWeight wanted = call.body(NewWeight.class);
        if (wanted.weight() < 0 || wanted.weight() > MAX_WEIGHT) {
            throw new HttpStatusException(
                    HttpStatusException.BAD_REQUEST, "'weight' must be between 0 and 256.", "");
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

    private Reply addServer(ApiCall call) throws IOException, HttpStatusException {
        NewServer wanted = call.body(NewServer.class);
        String backend = call.name("backend");
        names().backend(wanted.machine(), backend);
        List<String> arguments = new ArrayList<>(List.of(wanted.name(), wanted.address()));
        wanted.parameters()
                .filter(text -> !text.isBlank())
                .ifPresent(text -> arguments.addAll(List.of(text.strip().split("\\s+"))));
        return act(
                call,
                new Action.Membership(
                        wanted.machine(), backend, MembershipVerb.ADD_SERVER, arguments));
    }

    private Reply deleteServer(ApiCall call) throws IOException, HttpStatusException {
        Optional<String> machine = call.body(OnMachine.class).machine();
        String backend = call.name("backend");
        String server = call.name("server");
        names().server(machine, backend, server);
        return act(
                call,
                new Action.Membership(
                        machine, backend, MembershipVerb.DELETE_SERVER, List.of(server)));
    }

    private Reply addBackend(ApiCall call) throws IOException, HttpStatusException {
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

    private Reply onBackend(ApiCall call, MembershipVerb verb)
            throws IOException, HttpStatusException {
        Optional<String> machine = call.body(OnMachine.class).machine();
        names().backend(machine, call.name("backend"));
        return act(call, new Action.Membership(machine, call.name("backend"), verb, List.of()));
    }

    private Reply handOver(ApiCall call) throws IOException, HttpStatusException {
        names().virtualIp(call.name("name"));
        return act(call, new Action.HandOver(call.name("name")));
    }

    private Reply onMonitor(ApiCall call, MonitorVerb verb)
            throws IOException, HttpStatusException {
        names().monitor(call.name("group"), call.name("service"));
        return act(call, new Action.OfMonitor(call.name("group"), call.name("service"), verb));
    }

    private NameValidator names() throws IOException {
        return new NameValidator(services.live().snapshot());
    }

    private Reply act(ApiCall call, Action action) throws IOException {
        ActionOutcome outcome = services.platform().act(action, call.author());
        services.live().sampleNow();
        return JsonResponses.outcome(outcome);
    }

    private static String pathSegment(Enum<?> verb) {
        return verb.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the required role. Stopping or fencing a node requires the admin role. */
    private static Role role(NodeVerb verb) {
        return switch (verb) {
            case STANDBY, UNSTANDBY, MAINTENANCE, UNMAINTENANCE, START -> Role.OPERATOR;
            case STOP, FENCE -> Role.ADMIN;
        };
    }

    private static String summary(NodeVerb verb) {
        return switch (verb) {
            case STANDBY -> "Moves all resources off this node.";
            case UNSTANDBY -> "Allows resources on this node again.";
            case MAINTENANCE -> "Stops managing the resources on this node.";
            case UNMAINTENANCE -> "Resumes managing the resources on this node.";
            case START -> "Starts the cluster services on this node.";
            case STOP -> "Makes this node leave the cluster gracefully.";
            case FENCE -> "Power-cycles this node.";
        };
    }

    private static String summary(ResourceVerb verb) {
        return switch (verb) {
            case MOVE -> "Moves the resource to the named node, or off its current node.";
            case CLEAR -> "Removes the constraint left by a move.";
            case CLEANUP -> "Clears the resource's failures and retries it.";
            case ENABLE -> "Allows the resource to run.";
            case DISABLE -> "Stops the resource.";
            case RESTART -> "Restarts the resource on the same node.";
            case SWITCHOVER -> "Makes the named replica of a database its primary.";
        };
    }

    private static String summary(ServerVerb verb) {
        return switch (verb) {
            case READY -> "Returns the server to load balancing.";
            case DRAIN -> "Sends the server no new clients; existing ones stay.";
            case MAINTENANCE -> "Sends the server no traffic and suspends its checks.";
        };
    }

    private static String summary(MonitorVerb verb) {
        return switch (verb) {
            case ENABLE -> "Resumes monitoring of the service.";
            case DISABLE -> "Suspends monitoring and alerts for the service.";
            case ACKNOWLEDGE ->
                    "Acknowledges the failure, suppressing alerts until the service is up again.";
            case TEST -> "Checks the service now.";
        };
    }
}
