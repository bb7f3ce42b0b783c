package io.aplomb.console.demo;

import io.aplomb.api.platform.Action.NodeVerb;
import io.aplomb.api.platform.Action.ResourceVerb;
import io.aplomb.api.platform.ClusterPart;
import io.aplomb.api.platform.ClusterPart.LinkPart;
import io.aplomb.api.platform.ClusterPart.NodePart;
import io.aplomb.api.platform.ClusterPart.NodeState;
import io.aplomb.api.platform.ClusterPart.ResourcePart;
import io.aplomb.api.platform.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A fake three-node cluster with an address, a web server and a database, which move to any available node. */
final class FakeCluster {

    private static final List<String> AGENTS =
            List.of("ocf:heartbeat:IPaddr2", "systemd:nginx", "ocf:heartbeat:pgsql");
    private static final List<String> IDS = List.of("address", "web", "database");

    private final List<String> names;
    private final Map<String, NodeState> nodes = new LinkedHashMap<>();

    /** The node of each resource; empty if it is stopped. */
    private final Map<String, String> places = new LinkedHashMap<>();

    private final Map<String, Boolean> enabled = new LinkedHashMap<>();

    /** The last node is the witness. */
    FakeCluster(List<String> names) {
        this.names = names;
        names.forEach(name -> nodes.put(name, NodeState.ONLINE));
        IDS.forEach(id -> places.put(id, names.getFirst()));
        IDS.forEach(id -> enabled.put(id, true));
    }

    Outcome order(String node, NodeVerb verb) {
        if (node.equals(names.getLast()) && verb == NodeVerb.STANDBY) {
            return new Outcome(false, node + " is a witness and runs no resource.");
        }
        nodes.put(
                node,
                switch (verb) {
                    case STANDBY -> NodeState.STANDBY;
                    case MAINTENANCE -> NodeState.MAINTENANCE;
                    case UNSTANDBY, UNMAINTENANCE, START, FENCE -> NodeState.ONLINE;
                    case STOP -> NodeState.OFFLINE;
                });
        settle();
        return new Outcome(true, node + ": " + verb);
    }

    Outcome order(String resource, ResourceVerb verb, Optional<String> toNode) {
        switch (verb) {
            case MOVE -> {
                String there = places.getOrDefault(resource, "");
                String target = toNode.orElseGet(() -> other(there));
                if (!mayRun(target)) {
                    return new Outcome(false, target + " can run no resource now.");
                }
                places.put(resource, target);
            }
            case ENABLE, DISABLE -> enabled.put(resource, verb == ResourceVerb.ENABLE);
            case CLEAR, CLEANUP, RESTART -> {}
        }
        settle();
        return new Outcome(true, resource + ": " + verb);
    }

    private void settle() {
        places.replaceAll((id, node) -> mayRun(node) ? node : other(node));
    }

    private String other(String node) {
        return names.stream()
                .filter(name -> !name.equals(node) && mayRun(name))
                .findFirst()
                .orElse("");
    }

    private boolean mayRun(String node) {
        NodeState state = nodes.get(node);
        return !node.equals(names.getLast())
                && (state == NodeState.ONLINE || state == NodeState.MAINTENANCE);
    }

    ClusterPart part(double atS) {
        List<NodePart> parts = new ArrayList<>();
        nodes.forEach(
                (name, state) ->
                        parts.add(
                                new NodePart(
                                        name,
                                        state,
                                        name.equals(names.getLast()),
                                        links(name, atS))));
        List<ResourcePart> resources = new ArrayList<>();
        for (int i = 0; i < IDS.size(); i++) {
            resources.add(resource(IDS.get(i), AGENTS.get(i)));
        }
        return new ClusterPart(true, "", names.getFirst(), true, parts, resources);
    }

    private ResourcePart resource(String id, String agent) {
        String place = places.getOrDefault(id, "");
        boolean runs = enabled.getOrDefault(id, true) && !place.isEmpty();
        return new ResourcePart(
                id,
                agent,
                id.equals("database") ? "" : "front",
                runs ? "Started" : "Stopped",
                runs ? List.of(place) : List.of(),
                nodes.get(place) != NodeState.MAINTENANCE,
                runs || !enabled.getOrDefault(id, true) ? "" : "No node can run it.");
    }

    private List<LinkPart> links(String from, double atS) {
        List<LinkPart> links = new ArrayList<>();
        for (String to : names) {
            for (int network = 0; network < 2 && !to.equals(from); network++) {
                links.add(
                        new LinkPart(
                                to, network, true, Math.round(220 + 40 * Math.sin(atS + network))));
            }
        }
        return links;
    }
}
