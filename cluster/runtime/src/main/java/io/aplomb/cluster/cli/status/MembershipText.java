package io.aplomb.cluster.cli.status;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.node.NodeView;
import io.aplomb.cluster.pcs.PcsJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the cluster membership and node availability as JSON and as commands. */
final class MembershipText {
    private MembershipText() {}

    /**
     * Returns the JSON of {@code pcs cluster config}. It has the fields of pcs 0.11, left empty
     * where Aplomb has no such options.
     */
    static String setupJson(ClusterState state) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("cluster_name", state.membership().cluster());
        json.put("cluster_uuid", state.membership().id());
        json.put("transport", "APLOMB");
        for (String options : List.of("totem", "transport", "compression", "crypto")) {
            json.put(options + "_options", Map.of());
        }
        List<Object> nodes = new ArrayList<>();
        for (Member member : state.membership().members()) {
            Map<String, Object> node = new LinkedHashMap<>();
            node.put("name", member.name());
            node.put("nodeid", Integer.toString(member.number()));
            node.put("addrs", addresses(member));
            node.put("kind", PacemakerFormats.lower(member.kind()));
            nodes.add(node);
        }
        json.put("nodes", nodes);
        json.put("links_options", Map.of());
        json.put("quorum_options", Map.of());
        json.put("quorum_device", null);
        return PcsJson.text(json) + "\n";
    }

    private static List<Object> addresses(Member member) {
        List<Object> addresses = new ArrayList<>();
        for (String address : member.addresses()) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("addr", address);
            one.put("link", Integer.toString(addresses.size()));
            one.put("type", address.contains(":") ? "IPv6" : "IPv4");
            addresses.add(one);
        }
        return addresses;
    }

    /** Returns the commands that would set up an equivalent cluster. */
    static String setupCommands(ClusterState state) {
        StringBuilder text =
                new StringBuilder("pcs cluster setup ").append(state.membership().cluster());
        StringBuilder witnesses = new StringBuilder();
        for (Member member : state.membership().members()) {
            boolean witness = member.kind() == Member.Kind.WITNESS;
            StringBuilder line = witness ? witnesses : text;
            line.append(witness ? "pcs quorum witness add " : " \\\n  ").append(member.name());
            member.addresses().forEach(address -> line.append(" addr=").append(address));
            line.append(witness ? "\n" : "");
        }
        return text.append('\n').append(witnesses).toString();
    }

    /** Returns the JSON of {@code pcs quorum status} and related commands. */
    static String statusJson(ClusterState state, NodeView view) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("quorate", view.hasQuorum());
        json.put("reason", view.lackOfQuorum().orElse(null));
        json.put("leader", view.leader());
        json.put("expected_votes", state.membership().voters());
        json.put("quorum", state.membership().quorum());
        List<Object> nodes = new ArrayList<>();
        for (Member member : state.membership().members()) {
            Map<String, Object> node = new LinkedHashMap<>();
            node.put("name", member.name());
            node.put("nodeid", member.number());
            node.put("kind", PacemakerFormats.lower(member.kind()));
            node.put("votes", member.votes() ? 1 : 0);
            node.put("online", StatusCommandRunner.isReachable(view, member.name()));
            node.put("local", member.name().equals(view.self()));
            nodes.add(node);
        }
        json.put("nodes", nodes);
        json.put("heartbeats", HeartbeatText.json(view, state.membership()));
        return PcsJson.text(json) + "\n";
    }
}
