package io.aplomb.platform.plan;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.api.platform.DatabaseStatus.MemberState;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.CopyState;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.model.SharedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The shortfalls of a platform's redundancy, as the cluster alone shows them. Unlike {@link
 * Health#problems}, it needs no platform file, so any daemon can ask.
 */
public record Redundancy(PlatformSnapshot snapshot, Element cib) {
    /**
     * One shortfall.
     *
     * @param machine the machine whose part is out of service; empty if there is no single one
     * @param advice the command that corrects or explains it
     */
    public record Shortfall(String machine, String text, String advice) {}

    /** Returns all shortfalls, with causes before their consequences. */
    public List<Shortfall> shortfalls() {
        ClusterOverview cluster = snapshot.cluster();
        if (cluster == null) {
            return List.of(new Shortfall("", "the cluster is not running", "aplomb cluster start"));
        }
        List<Shortfall> found = new ArrayList<>();
        if (!cluster.trouble().isEmpty()) {
            found.add(new Shortfall("", cluster.trouble(), "aplomb status"));
        }
        cluster.nodes().forEach(each -> machine(each).ifPresent(found::add));
        Health.sets(snapshot).forEach(each -> found.addAll(database(each)));
        Health.volume(snapshot).ifPresent(each -> found.addAll(files(each)));
        for (Instance each : Health.isActive(snapshot) ? Instance.all(cib) : List.<Instance>of()) {
            Health.problem(snapshot, each)
                    .filter(_ -> !Definition.isHeld(cib, each.id()))
                    .ifPresent(
                            text ->
                                    found.add(
                                            new Shortfall(
                                                    each.machine(),
                                                    text,
                                                    "aplomb app logs " + each.application())));
        }
        return found;
    }

    private Optional<Shortfall> machine(NodeStatus node) {
        String name = node.name();
        boolean answers =
                snapshot.machines().stream()
                        .anyMatch(each -> each.name().equals(name) && each.reachable());
        return switch (node.state()) {
            case ONLINE ->
                    Optional.of(new Shortfall(name, name + " does not answer", "aplomb status"))
                            .filter(_ -> !answers);
            case PENDING -> Optional.of(new Shortfall(name, name + " is joining", "aplomb status"));
            case STANDBY ->
                    Optional.of(
                            new Shortfall(
                                    name,
                                    name + " is in standby",
                                    "aplomb node unstandby " + name));
            case MAINTENANCE ->
                    Optional.of(
                            new Shortfall(
                                    name,
                                    name + " is in maintenance",
                                    "aplomb node unmaintenance " + name));
            case OFFLINE, UNCLEAN ->
                    Optional.of(
                            new Shortfall(
                                    name, name + " is offline", "aplomb machine replace " + name));
        };
    }

    private List<Shortfall> database(DatabaseStatus set) {
        String advice = "aplomb db explain " + set.name();
        String title = Health.title(set.name());
        List<Shortfall> found = new ArrayList<>();
        if (set.phase() != DatabasePhase.SERVING && !set.isPassive()) {
            return List.of(new Shortfall("", title + " has no primary", advice));
        }
        set.members().stream()
                .filter(
                        each ->
                                !each.node().equals(set.primary())
                                        && each.state() != MemberState.STREAMING)
                .forEach(
                        each ->
                                found.add(
                                        new Shortfall(
                                                each.node(),
                                                title
                                                        + "'s replica on %s is %s"
                                                                .formatted(
                                                                        each.node(), each.state()),
                                                advice)));
        if (found.isEmpty()) {
            Health.setProblem(snapshot, set.name())
                    .ifPresent(text -> found.add(new Shortfall("", text, advice)));
        }
        return found;
    }

    private static List<Shortfall> files(VolumeStatus volume) {
        String advice = "aplomb volume status " + SharedFiles.VOLUME;
        List<Shortfall> found =
                volume.bricks().stream()
                        .filter(each -> each.state() != CopyState.ONLINE)
                        .map(
                                each ->
                                        new Shortfall(
                                                each.node(),
                                                "the brick on %s is not online"
                                                        .formatted(each.node()),
                                                each.state() == CopyState.NO_DISK
                                                        ? "aplomb machine replace " + each.node()
                                                        : advice))
                        .toList();
        return found.isEmpty() && volume.state() != VolumeState.HEALTHY
                ? List.of(new Shortfall("", "the shared files are " + volume.state(), advice))
                : found;
    }
}
