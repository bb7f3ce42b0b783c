package io.aplomb.console.demo;

import io.aplomb.api.platform.Action.NodeVerb;
import io.aplomb.api.platform.Action.ResourceVerb;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.BackupStatus;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.LinkStatus;
import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.ClusterOverview.ResourceStatus;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.DatabaseStatus.DatabaseMember;
import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.api.platform.DatabaseStatus.MemberState;
import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.api.platform.MirrorStatus.MirrorState;
import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.platform.SiteStatus.SiteStep;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.BrickStatus;
import io.aplomb.api.platform.VolumeStatus.CopyState;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fake three-node cluster with an address, a web server and a database, which move to any
 * available node.
 */
final class FakeCluster {

    private static final List<String> AGENTS =
            List.of("ocf:heartbeat:IPaddr2", "systemd:nginx", "ocf:heartbeat:pgsql");
    private static final List<String> IDS = List.of("address", "web", "database");

    private final List<String> names;
    private final Map<String, NodeState> nodes = new LinkedHashMap<>();

    /** The node of each resource; empty if it is stopped. */
    private final Map<String, String> locations = new LinkedHashMap<>();

    private final Map<String, Boolean> enabled = new LinkedHashMap<>();

    private String group = "front";

    /** The last node is the witness. */
    FakeCluster(List<String> names) {
        this.names = names;
        names.forEach(name -> nodes.put(name, NodeState.ONLINE));
        IDS.forEach(id -> locations.put(id, names.getFirst()));
        IDS.forEach(id -> enabled.put(id, true));
    }

    /** A platform has no groups. */
    void ungroup() {
        group = "";
    }

    ActionOutcome apply(String node, NodeVerb verb) {
        if (node.equals(names.getLast()) && verb == NodeVerb.STANDBY) {
            return new ActionOutcome(false, node + " is a witness and runs no resource.");
        }
        nodes.put(
                node,
                switch (verb) {
                    case STANDBY -> NodeState.STANDBY;
                    case MAINTENANCE -> NodeState.MAINTENANCE;
                    case UNSTANDBY, UNMAINTENANCE, START, FENCE -> NodeState.ONLINE;
                    case STOP -> NodeState.OFFLINE;
                });
        reschedule();
        return new ActionOutcome(true, node + ": " + verb);
    }

    ActionOutcome apply(String resource, ResourceVerb verb, Optional<String> toNode) {
        switch (verb) {
            case MOVE, SWITCHOVER -> {
                String current = locations.getOrDefault(resource, "");
                String target = toNode.orElseGet(() -> other(current));
                if (!mayRun(target)) {
                    return new ActionOutcome(false, target + " can run no resource now.");
                }
                locations.put(resource, target);
            }
            case ENABLE, DISABLE -> enabled.put(resource, verb == ResourceVerb.ENABLE);
            case CLEAR, CLEANUP, RESTART -> {}
        }
        reschedule();
        return new ActionOutcome(true, resource + ": " + verb);
    }

    private void reschedule() {
        locations.replaceAll((id, node) -> mayRun(node) ? node : other(node));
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

    ClusterOverview status(double atS) {
        List<NodeStatus> statuses = new ArrayList<>();
        nodes.forEach((name, state) ->
                statuses.add(
                        new NodeStatus(
                                name, state, name.equals(names.getLast()), links(name, atS))));
        List<ResourceStatus> resources = new ArrayList<>();
        for (int i = 0; i < IDS.size(); i++) {
            resources.add(resource(IDS.get(i), AGENTS.get(i)));
        }
        return new ClusterOverview(
                true,
                "",
                names.getFirst(),
                true,
                statuses,
                resources,
                List.of(database()),
                List.of(volume()),
                List.of(
                        new MirrorStatus(
                                "documents",
                                1,
                                MirrorState.FOLLOWING,
                                "app1:/srv/documents",
                                "dr1:/srv/documents",
                                "dr1",
                                3000,
                                "",
                                List.of())),
                List.of(
                        new BackupStatus(
                                "nightly",
                                "db:main",
                                "vault",
                                "1d",
                                new BackupStatus.Verified(7, 1_798_250_400_000L, 1L << 30, false),
                                1_798_279_200_000L,
                                "",
                                List.of())),
                new SiteStatus(
                        "mesrs",
                        SiteStep.ACTIVE,
                        "cerist",
                        SiteStep.STANDBY,
                        500,
                        "mesrs",
                        1,
                        "granted by hand",
                        List.of(new SiteStatus.SiteCopy("directory", "documents", 3000, "")),
                        List.of(),
                        SiteStatus.Standby.UNKNOWN),
                null);
    }

    private VolumeStatus volume() {
        List<BrickStatus> bricks =
                names.stream()
                        .map(name ->
                                new BrickStatus(
                                        1,
                                        name,
                                        "/srv/disk/documents",
                                        name.equals(names.getLast()),
                                        CopyState.ONLINE,
                                        0,
                                        100L << 30,
                                        75L << 30))
                        .toList();
        return new VolumeStatus(
                "documents",
                "gluster",
                VolumeState.HEALTHY,
                "2 copies and an arbiter",
                "",
                List.of(),
                bricks,
                List.of());
    }

    private DatabaseStatus database() {
        String primary = locations.getOrDefault("database", "");
        List<DatabaseMember> members =
                names.stream()
                        .limit(2)
                        .map(name ->
                                new DatabaseMember(
                                        name,
                                        name.equals(primary)
                                                ? MemberState.SERVING
                                                : MemberState.STREAMING,
                                        !name.equals(primary),
                                        "0/3000060",
                                        400,
                                        "",
                                        "",
                                        new DatabaseStatus.DatabaseLoad(
                                                37, 100, 4, name.equals(primary) ? 820 : 15),
                                        List.of()))
                        .toList();
        return new DatabaseStatus(
                "database",
                "postgresql",
                1,
                DatabasePhase.SERVING,
                primary,
                false,
                true,
                List.of(5432),
                Optional.empty(),
                members,
                "");
    }

    private ResourceStatus resource(String id, String agent) {
        String location = locations.getOrDefault(id, "");
        boolean runs = enabled.getOrDefault(id, true) && !location.isEmpty();
        return new ResourceStatus(
                id,
                agent,
                id.equals("database") ? "" : group,
                runs ? "Started" : "Stopped",
                runs ? List.of(location) : List.of(),
                nodes.get(location) != NodeState.MAINTENANCE,
                runs || !enabled.getOrDefault(id, true) ? "" : "No node can run it.",
                false);
    }

    private List<LinkStatus> links(String from, double atS) {
        List<LinkStatus> links = new ArrayList<>();
        for (String to : names) {
            for (int network = 0; network < 2 && !to.equals(from); network++) {
                links.add(
                        new LinkStatus(
                                to, network, true, Math.round(220 + 40 * Math.sin(atS + network))));
            }
        }
        return links;
    }
}
