package io.aplomb.sites.node;

import io.aplomb.api.route.Route;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.ClusterStatus;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster resources that depend on the site's ticket, in one state of the cluster. Immutable.
 *
 * @param resources their ids
 */
public record Application(ClusterState state, List<String> resources) {

    /** The name of the ticket in constraints. */
    public static final String TICKET = "site-active";

    /** The ticket of a drill's resources, which a takeover revokes. */
    public static final String DRILL_TICKET = "site-drill";

    /** Returns whether the scheduler counts the ticket as granted. */
    public boolean isGranted() {
        return isGranted(TICKET);
    }

    /** Returns whether the servers of a drill may run. */
    public boolean hasDrill() {
        return isGranted(DRILL_TICKET);
    }

    boolean isGranted(String ticket) {
        return state.cib().childOrEmpty("status").childOrEmpty("tickets").children().stream()
                .anyMatch(each ->
                        each.id().equals(ticket) && "true".equals(each.attribute("granted")));
    }

    /** Returns whether the ticket is revoked, and no instance is active. */
    public boolean isStopped() {
        return !isGranted() && !isRunning();
    }

    /** Returns whether any instance is active. */
    boolean isRunning() {
        Set<String> ids =
                resources.stream()
                        .flatMap(id -> find(id).stream())
                        .flatMap(Application::descendants)
                        .filter(each -> each.is("primitive"))
                        .map(Element::id)
                        .collect(Collectors.toSet());
        return ClusterStatus.of(state.cib(), OffsetDateTime.now(ZoneOffset.UTC))
                .instances()
                .stream()
                .anyMatch(each -> ids.contains(each.resource()) && !each.nodes().isEmpty());
    }

    /**
     * Returns the resources that depend on the ticket of a drill, other than its database servers.
     */
    Application ofDrill() {
        return new Application(
                state,
                state.configuration().childOrEmpty("constraints").children("rsc_ticket").stream()
                        .filter(constraint -> DRILL_TICKET.equals(constraint.attribute("ticket")))
                        .map(constraint -> constraint.attribute("rsc", ""))
                        .filter(id -> !id.endsWith("-drill-clone"))
                        .toList());
    }

    /** Returns the resources that exist and are enabled. */
    List<String> enabled() {
        return resources.stream()
                .filter(id -> find(id).filter(each -> !isDisabled(each)).isPresent())
                .toList();
    }

    /** Returns the resources that are enabled, and serve on no node. */
    List<String> missing() {
        return enabled().stream().filter(id -> !serves(id)).toList();
    }

    /** Returns whether a resource serves on some node. */
    public boolean serves(String id) {
        return state.routes().routes().stream()
                .anyMatch(each -> each.resource().equals(id) && each.role() != Route.Role.STOPPED);
    }

    /** Returns whether the cluster has a constraint. */
    public boolean hasConstraint(String id) {
        return state.configuration().childOrEmpty("constraints").children().stream()
                .anyMatch(each -> each.id().equals(id));
    }

    /** Returns a resource, unless it is part of a group or a clone. */
    public Optional<Element> find(String id) {
        return state.configuration().childOrEmpty("resources").children().stream()
                .filter(each -> each.id().equals(id))
                .findFirst();
    }

    /** Returns whether a resource, or a part of it, has the target role Stopped. */
    public static boolean isDisabled(Element resource) {
        return descendants(resource)
                .anyMatch(each ->
                        "target-role".equals(each.attribute("name"))
                                && "Stopped".equalsIgnoreCase(each.attribute("value")));
    }

    private static Stream<Element> descendants(Element element) {
        return Stream.concat(
                Stream.of(element), element.children().stream().flatMap(Application::descendants));
    }
}
