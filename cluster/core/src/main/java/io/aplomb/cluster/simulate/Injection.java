package io.aplomb.cluster.simulate;

import io.aplomb.base.Suggestions;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.TicketStates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Injects simulated events into a CIB: a lost node, a failed monitor, a revoked ticket.
 *
 * <p>The changes and their messages match {@code crm_simulate} of Pacemaker 2.1.5, whose output was
 * compared. Unlike crm_simulate, it rejects unknown names.
 */
final class Injection {
    private final long nowS;
    private final List<String> lines = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private Element cib;

    private Injection(Element cib, long nowS) {
        this.cib = cib;
        this.nowS = nowS;
    }

    /**
     * The result of an injection.
     *
     * @param lines the messages for the applied changes, in order
     * @param problems the errors; the CIB is usable only if there are none
     */
    public record Injected(Element cib, List<String> lines, List<String> problems) {
        public Injected {
            lines = List.copyOf(lines);
            problems = List.copyOf(problems);
        }
    }

    /**
     * Applies changes to a CIB.
     *
     * @param nowS the time recorded for failures, in seconds since the epoch
     */
    public static Injected apply(Element cib, List<InjectedChange> changes, long nowS) {
        Injection injection = new Injection(cib, nowS);
        changes.stream()
                .sorted(Comparator.comparing(InjectedChange::kind))
                .forEachOrdered(injection::apply);
        return new Injected(injection.cib, injection.lines, injection.problems);
    }

    private void apply(InjectedChange change) {
        lines.add(change.line());
        String subject = change.subject();
        switch (change.kind()) {
            case QUORUM -> cib = cib.with("have-quorum", subject);
            case WATCHDOG -> cib = StatusEdits.property(cib, "have-watchdog", subject);
            case NODE_UP -> cib = StatusEdits.nodeUp(cib, subject);
            case NODE_DOWN -> onNode(subject, () -> cib = StatusEdits.nodeDown(cib, subject));
            case NODE_FAIL -> onNode(subject, () -> cib = StatusEdits.nodeFailed(cib, subject));
            case TICKET_GRANT -> cib = TicketStates.with(cib, subject, "granted", "true");
            case TICKET_REVOKE -> cib = TicketStates.with(cib, subject, "granted", "false");
            case TICKET_STANDBY -> cib = TicketStates.with(cib, subject, "standby", "true");
            case TICKET_ACTIVATE -> cib = TicketStates.with(cib, subject, "standby", "false");
            case OPERATION -> operation(subject);
        }
    }

    private void onNode(String node, Runnable change) {
        Set<String> known = nodeNames(cib);
        if (known.contains(node)) {
            change.run();
        } else {
            problems.add(unknown("no node is named", node, known));
        }
    }

    private void operation(String text) {
        Optional<InjectedResult> parsed = InjectedResult.parse(text);
        if (parsed.isEmpty()) {
            problems.add(
                    "'"
                            + text
                            + "' is not a valid operation result; write it as vip_monitor_10000@node1=7");
            return;
        }
        InjectedResult result = parsed.get();
        Map<String, Element> primitives = primitives(cib);
        Element primitive = primitives.get(withoutInstance(result.resource()));
        if (primitive == null) {
            problems.add(unknown("no resource is named", result.resource(), primitives.keySet()));
            return;
        }
        onNode(result.node(), () -> operation(result, primitive));
    }

    private void operation(InjectedResult result, Element primitive) {
        if (result.countsAsFailure()) {
            String about = result.resource() + '#' + result.operation();
            attribute(result.node(), "fail-count-" + about, "value++");
            attribute(result.node(), "last-failure-" + about, Long.toString(nowS));
        }
        cib = StatusEdits.history(cib, result, agentOf(cib, primitive), nowS);
    }

    private void attribute(String node, String name, String value) {
        lines.add(attributeLine(name, value, StatusEdits.nodeId(cib, node)));
        cib = StatusEdits.transientAttribute(cib, node, name, value);
    }

    private static String attributeLine(String name, String value, String nodeId) {
        return "Injecting attribute " + name + '=' + value + " into /node_state '" + nodeId + '\'';
    }

    private static String unknown(String what, String name, Set<String> known) {
        return what
                + " '"
                + name
                + "'"
                + Suggestions.nearest(name, known)
                        .map(near -> "; did you mean '" + near + "'?")
                        .orElse("");
    }

    /** Returns the names of the nodes in the configuration or the status. */
    static Set<String> nodeNames(Element cib) {
        Set<String> names = new LinkedHashSet<>();
        for (Element node :
                cib.childOrEmpty("configuration").childOrEmpty("nodes").children("node")) {
            names.add(node.attribute("uname", node.id()));
        }
        for (Element state : cib.childOrEmpty("status").children("node_state")) {
            names.add(state.attribute("uname", state.id()));
        }
        return names;
    }

    /** Returns all primitives of a configuration by id, at any depth. */
    static Map<String, Element> primitives(Element cib) {
        Map<String, Element> found = new LinkedHashMap<>();
        collect(cib.childOrEmpty("configuration").childOrEmpty("resources"), found);
        return found;
    }

    private static void collect(Element in, Map<String, Element> found) {
        for (Element child : in.children()) {
            if (child.is("primitive")) {
                found.put(child.id(), child);
            } else {
                collect(child, found);
            }
        }
    }

    /** Strips the clone instance suffix: {@code web:1} becomes {@code web}. */
    static String withoutInstance(String resource) {
        int colon = resource.lastIndexOf(':');
        boolean numbered =
                colon > 0
                        && colon + 1 < resource.length()
                        && resource.substring(colon + 1).chars().allMatch(Character::isDigit);
        return numbered ? resource.substring(0, colon) : resource;
    }

    /** Returns the element that names the agent: the primitive or its template. */
    private static Element agentOf(Element cib, Element primitive) {
        String template = primitive.attribute("template");
        if (template == null) {
            return primitive;
        }
        return cib
                .childOrEmpty("configuration")
                .childOrEmpty("resources")
                .children("template")
                .stream()
                .filter(each -> each.id().equals(template))
                .findFirst()
                .orElse(primitive);
    }
}
