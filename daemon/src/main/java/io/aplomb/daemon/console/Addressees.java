package io.aplomb.daemon.console;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.MachinePart;
import io.aplomb.api.platform.Picture;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Determines which machines' processes must execute an action. Has no side effects. */
final class Addressees {

    private Addressees() {}

    /** Returns the names of the target machines, in snapshot order. */
    static List<String> of(Action action, Picture picture) {
        return switch (action) {
            case Action.OfServer(Optional<String> machine, String backend, String server, var _) ->
                    those(picture, machine, part -> hasServer(part, backend, server));
            case Action.Weight(Optional<String> machine, String backend, String server, int _) ->
                    those(picture, machine, part -> hasServer(part, backend, server));
            case Action.Membership change ->
                    those(picture, change.machine(), part -> concerns(change, part));
            case Action.HandOver(String virtualIp) ->
                    those(picture, Optional.empty(), part -> holds(part, virtualIp));
            case Action.OfMonitor(String group, String service, var _) ->
                    those(picture, Optional.empty(), part -> hasMonitor(part, group, service));
            case Action.OfNode _, Action.OfResource _ -> List.of();
        };
    }

    private static List<String> those(
            Picture picture, Optional<String> machine, Predicate<MachinePart> concerned) {
        return picture.machines().stream()
                .filter(part -> machine.isEmpty() || machine.get().equals(part.name()))
                .filter(concerned)
                .map(MachinePart::name)
                .toList();
    }

    private static boolean concerns(Action.Membership change, MachinePart machine) {
        return switch (change.verb()) {
            case ADD_BACKEND -> !machine.proxies().isEmpty();
            case DELETE_SERVER ->
                    hasServer(machine, change.backend(), change.arguments().getFirst());
            case ADD_SERVER, PUBLISH, UNPUBLISH, DELETE_BACKEND ->
                    machine.proxies().stream()
                            .flatMap(proxy -> proxy.backends().stream())
                            .anyMatch(each -> each.name().equals(change.backend()));
        };
    }

    private static boolean hasServer(MachinePart machine, String backend, String server) {
        return machine.proxies().stream()
                .flatMap(proxy -> proxy.backends().stream())
                .filter(each -> each.name().equals(backend))
                .flatMap(each -> each.servers().stream())
                .anyMatch(each -> each.name().equals(server));
    }

    private static boolean holds(MachinePart machine, String virtualIp) {
        return machine.reachable()
                && machine.virtualIps().stream()
                        .anyMatch(
                                each ->
                                        each.name().equals(virtualIp)
                                                && each.state().equals("MASTER"));
    }

    private static boolean hasMonitor(MachinePart machine, String group, String service) {
        return machine.monitors().stream()
                .anyMatch(each -> each.group().equals(group) && each.service().equals(service));
    }

    /** Returns the error message for an action that has no target. */
    static String nobody(Action action) {
        return switch (action) {
            case Action.OfServer(var machine, String backend, String server, var _) ->
                    noServer(machine, backend, server);
            case Action.Weight(var machine, String backend, String server, int _) ->
                    noServer(machine, backend, server);
            case Action.Membership change ->
                    "no load balancer%s has the backend %s"
                            .formatted(
                                    change.machine().map(name -> " on " + name).orElse(""),
                                    change.backend());
            case Action.HandOver(String virtualIp) ->
                    "no machine has the virtual IP %s now, so there is nothing to hand over"
                            .formatted(virtualIp);
            case Action.OfMonitor(String group, String service, var _) ->
                    "no machine monitors '%s' of '%s'".formatted(service, group);
            case Action.OfNode(String node, var _) -> "no process manages " + node;
            case Action.OfResource(String resource, var _, var _) ->
                    "no process manages " + resource;
        };
    }

    private static String noServer(Optional<String> machine, String backend, String server) {
        return "no load balancer%s has a server %s/%s"
                .formatted(machine.map(name -> " on " + name).orElse(""), backend, server);
    }
}
