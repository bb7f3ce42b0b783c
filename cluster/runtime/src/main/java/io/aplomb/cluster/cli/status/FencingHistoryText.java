package io.aplomb.cluster.cli.status;

import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.FencingRecord;
import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders the fencing history in the formats of {@code stonith_admin}. Immutable. */
public final class FencingHistoryText {
    private final ClusterState state;
    private final String target;

    /**
     * Selects the history of a node.
     *
     * @param target a node name, or {@code *} for all nodes
     */
    public FencingHistoryText(ClusterState state, String target) {
        this.state = state;
        this.target = target;
    }

    /** Returns the output of {@code --last}. */
    public String last() {
        return lastSuccess()
                .map(each -> "Node %s last fenced at: %s%n".formatted(target, time(each)))
                .orElse("Node %s has never been fenced%n".formatted(target));
    }

    /**
     * Returns the output of {@code --history}.
     *
     * @param verbose whether to list all attempts instead of the last successful one
     * @param quiet whether to print only the time of that one, in seconds since the epoch
     */
    public String text(boolean verbose, boolean quiet) {
        List<FencingRecord> shown = verbose && !quiet ? records() : lastSuccess().stream().toList();
        if (shown.isEmpty()) {
            return "0 events found\n";
        }
        return shown.stream()
                .map(each -> quiet ? each.atMs() / 1000 + "\n" : line(each))
                .collect(Collectors.joining());
    }

    /**
     * Returns the history as XML. A node that is lost and not yet fenced is listed as pending; the
     * agent ocf:pacemaker:controld looks for that.
     */
    public String xml(String request) {
        List<Element> events = new ArrayList<>();
        for (Element node : state.cib().childOrEmpty("status").children("node_state")) {
            String name = node.attribute("uname", "");
            if (isSelected(name)
                    && "offline".equals(node.attribute("crmd"))
                    && "member".equals(node.attribute("expected"))) {
                String action =
                        Objects.requireNonNullElse(state.property("stonith-action"), "reboot");
                events.add(
                        event(action, name, state.leader(), "pending")
                                .with("extended-status", "pending"));
            }
        }
        records().forEach(each -> events.add(event(each)));
        Element list =
                Element.of("list", Map.of("name", "fencing history"))
                        .with("count", Integer.toString(events.size()))
                        .withChildren(events);
        return CibWriter.write(MonitorXml.result(request, List.of(list)));
    }

    private static Element event(FencingRecord record) {
        Element event =
                event(
                                record.action(),
                                record.target(),
                                record.by(),
                                record.succeeded() ? "success" : "failed")
                        .with("delegate", record.by())
                        .with("completed", time(record));
        return record.succeeded() ? event : event.with("exit-reason", record.detail());
    }

    private static Element event(String action, String node, String origin, String status) {
        return Element.of("fence_event", Map.of("action", action))
                .with("target", node)
                .with("client", "aplomb")
                .with("origin", origin)
                .with("status", status);
    }

    private static String line(FencingRecord record) {
        return "%s of %s %s: delegate=%s, device=%s, completed='%s'%n"
                .formatted(
                        record.action(),
                        record.target(),
                        record.succeeded() ? "successful" : "failed",
                        record.by(),
                        record.device(),
                        time(record));
    }

    private static String time(FencingRecord record) {
        return PacemakerFormats.time(record.atMs() / 1000);
    }

    private Optional<FencingRecord> lastSuccess() {
        return records().stream()
                .filter(each -> each.succeeded() && !each.action().equals("on"))
                .findFirst();
    }

    /** Returns the selected records, newest first. */
    private List<FencingRecord> records() {
        return state.fencings().reversed().stream()
                .filter(each -> isSelected(each.target()))
                .toList();
    }

    private boolean isSelected(String node) {
        return target.equals("*") || target.equals(node);
    }
}
