package io.aplomb.storage.volume;

import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.BrickStatus;
import io.aplomb.api.platform.VolumeStatus.VolumeProblem;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Derives the status of a volume from its definition and its reports. */
public final class Diagnosis {
    private static final String SPLIT_BRAIN = "split-brain";
    private static final String HEAL_STALLED = "heal-stalled";

    private final Volume volume;
    private final Definition definition;
    private final List<VolumeProblem> problems = new ArrayList<>();

    private Diagnosis(Volume volume) {
        this.volume = volume;
        this.definition = volume.definition();
    }

    /**
     * Returns the status.
     *
     * @param directory the mount point; empty if there is none
     */
    public static VolumeStatus of(Volume volume, String directory, List<String> mountedOn) {
        Diagnosis it = new Diagnosis(volume);
        VolumeState state = it.state();
        if (state == VolumeState.STOPPED) {
            it.add("stopped", true, "the volume is stopped", "gluster volume start %s");
        } else {
            if (!it.hasQuorum()) {
                it.add(
                        "no-quorum",
                        true,
                        "too few bricks are known to be online, so clients receive errors",
                        "bring back the servers or their disks");
            }
            it.definition.sets().forEach(it::checkCurrentCopy);
            it.checkHeals();
            it.definition.bricks().forEach(it::checkBrick);
            it.checkAccess();
        }
        it.checkSettings();
        return new VolumeStatus(
                volume.name(),
                volume.engine().label(),
                state,
                it.layout(),
                directory,
                mountedOn,
                it.definition.bricks().stream().map(it::status).toList(),
                it.problems,
                null,
                state == VolumeState.HEALING ? it.healSecondsLeft() : 0);
    }

    private long healSecondsLeft() {
        return files(BrickReport::stalledFiles).isEmpty()
                ? definition.bricks().stream()
                        .mapToLong(each -> volume.report(each).healSecondsLeft())
                        .max()
                        .orElse(0)
                : 0;
    }

    /**
     * Returns the problem that makes it pointless to wait for the heals. A stall counts only after
     * a while, because it can have been reported before the heals were started or became possible.
     *
     * @param waitedMs the time since then, or since the number of pending heals last fell
     */
    public static Optional<VolumeProblem> obstacleToHeals(VolumeStatus status, long waitedMs) {
        return status.problems().stream()
                .filter(
                        each ->
                                each.kind().equals(SPLIT_BRAIN)
                                        || (each.kind().equals(HEAL_STALLED)
                                                && waitedMs >= BrickWatch.STALLED_MS))
                .findFirst();
    }

    private VolumeState state() {
        if (!definition.started()) {
            return VolumeState.STOPPED;
        }
        if (!hasQuorum() || definition.sets().stream().anyMatch(volume::lacksCurrentCopy)) {
            return VolumeState.UNAVAILABLE;
        }
        if (!files(BrickReport::splitFiles).isEmpty()) {
            return VolumeState.SPLIT_BRAIN;
        }
        if (!definition.bricks().stream().allMatch(this::isOnline)) {
            return VolumeState.DEGRADED;
        }
        return definition.bricks().stream().anyMatch(each -> volume.report(each).pending() > 0)
                ? VolumeState.HEALING
                : VolumeState.HEALTHY;
    }

    private boolean isOnline(Brick brick) {
        return volume.report(brick).isOnline();
    }

    private boolean hasQuorum() {
        return definition.sets().stream()
                .allMatch(set -> definition.hasQuorum(set, this::isOnline));
    }

    private List<String> offlineCopies(List<Brick> set) {
        return set.stream()
                .filter(brick -> !brick.arbiter() && !isOnline(brick))
                .map(volume::node)
                .toList();
    }

    private void checkCurrentCopy(List<Brick> set) {
        if (volume.lacksCurrentCopy(set)) {
            String nodes = String.join(", ", offlineCopies(set));
            add(
                    "no-current-copy",
                    true,
                    "only the offline brick on %s has the latest changes, so the changed files cannot be used"
                            .formatted(nodes),
                    "bring back " + nodes + " with its disk");
        }
    }

    private String layout() {
        String set =
                definition.hasArbiter()
                        ? (definition.replicas() - 1) + " copies and an arbiter"
                        : definition.replicas()
                                + (definition.replicas() == 1 ? " copy" : " copies");
        return definition.sets().size() == 1 ? set : definition.sets().size() + " sets of " + set;
    }

    private BrickStatus status(Brick brick) {
        BrickReport report = volume.report(brick);
        return new BrickStatus(
                definition.bricks().indexOf(brick) / definition.replicas() + 1,
                volume.node(brick),
                brick.path(),
                brick.arbiter(),
                report.state().status(),
                report.pending(),
                report.sizeBytes(),
                report.freeBytes());
    }

    private String files(Function<BrickReport, List<String>> list) {
        return definition.bricks().stream()
                .flatMap(each -> list.apply(volume.report(each)).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private void checkHeals() {
        String split = files(BrickReport::splitFiles);
        if (!split.isEmpty()) {
            add(SPLIT_BRAIN, true, "copies have diverged: " + split, "aplomb volume resolve %s");
        }
        String stalled = files(BrickReport::stalledFiles);
        if (!stalled.isEmpty()) {
            add(HEAL_STALLED, false, "healing makes no progress: " + stalled, adviceForStall());
        }
    }

    /** The servers start the heals again every few seconds, so no command is needed for that. */
    private String adviceForStall() {
        String full = nodes(BrickReport::isFull);
        return full.isEmpty()
                ? "the cause is in /var/log/glusterfs/glustershd.log on "
                        + nodes(report -> !report.stalledFiles().isEmpty())
                        + "; to list all files: gluster volume heal %s info"
                : "free some space for the brick on " + full + "; healing then continues by itself";
    }

    private String nodes(Predicate<BrickReport> selected) {
        return definition.bricks().stream()
                .filter(each -> selected.test(volume.report(each)))
                .map(volume::node)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private void checkBrick(Brick brick) {
        BrickReport report = volume.report(brick);
        String name = "brick " + volume.node(brick) + ':' + brick.path();
        if (report.diskFault().isPresent()) {
            add(
                    "disk-failed",
                    false,
                    "the disk of "
                            + name
                            + (report.diskFault() == DiskFault.HUNG
                                    ? " does not respond"
                                    : " is read-only or reports errors"),
                    "see dmesg on %s, repair the disk and mount it again; the brick then returns by itself"
                            .formatted(volume.node(brick)));
            return;
        }
        switch (report.state()) {
            case ONLINE -> {
                if (report.isFull()) {
                    add(
                            "brick-full",
                            false,
                            name + " " + report.describeUse(),
                            brick.arbiter()
                                    ? "free some space on its file system"
                                    : "delete files, enlarge its file system, or add bricks: aplomb volume grow %s --disk DIRECTORY");
                }
            }
            case STOPPED, UNCONNECTED ->
                    add(
                            "brick-down",
                            false,
                            name + " is " + report.state().label(),
                            "it is restarted unless its node is in standby or maintenance; see /var/log/glusterfs/bricks");
            case MISSING, EMPTY ->
                    add(
                            "no-disk",
                            false,
                            name + " is waiting for its disk",
                            "mount the disk; if it is a new one, then run: aplomb volume heal %s --new-disk "
                                    + volume.node(brick)
                                    + ':'
                                    + brick.path());
            case UNKNOWN ->
                    add(
                            "brick-unknown",
                            false,
                            name + " is on a node that does not report",
                            "start the node");
        }
    }

    private void checkAccess() {
        if (!volume.requiresTls()) {
            add(
                    "no-tls",
                    false,
                    "Gluster does not authenticate clients, so any local user can read and write all files",
                    "aplomb volume secure, which restarts the volume");
        }
        for (Brick brick : definition.bricks()) {
            BrickReport report = volume.report(brick);
            if (report.isOnline() && !report.protections().contains(Protection.PRIVATE_DIRECTORY)) {
                add(
                        "brick-exposed",
                        false,
                        "local users can enter the brick %s:%s"
                                .formatted(volume.node(brick), brick.path()),
                        "let only root enter the directory above it (chmod 700)");
            }
        }
    }

    private void checkSettings() {
        if (definition.replicas() == 2) {
            add(
                    "no-arbiter",
                    false,
                    definition.allowsTwoWriters()
                            ? "two copies have no third vote, and diverge if the servers lose contact"
                            : "two copies have no third vote, so the volume is unavailable without "
                                    + volume.node(definition.bricks().getFirst()),
                    "aplomb volume grow %s --arbiter MACHINE");
        }
        Safety.missingOptions(definition).keySet().stream()
                .map(this::danger)
                .distinct()
                .forEach(text -> add("unsafe-option", false, text, "aplomb volume adopt %s --fix"));
    }

    private String danger(String option) {
        if (Safety.COHERENCE_OPTIONS.containsKey(option)) {
            return "the clients' caches hide the changes that another machine has just made";
        }
        int timeoutS = Safety.pingTimeoutS(definition);
        String consequence =
                switch (option) {
                    case Safety.PING_TIMEOUT ->
                            "clients wait %s for a dead server"
                                    .formatted(timeoutS == 0 ? "for ever" : timeoutS + " s");
                    case Safety.FAVORITE_CHILD -> "diverged copies are discarded automatically";
                    case Safety.WRITE_BEHIND -> "fsync can succeed although a write has failed";

                    case Safety.STRICT_LOCKS -> "two programs can hold the same exclusive lock";
                    case "cluster.quorum-type" -> "both sides of a partition accept writes";
                    default -> "a returning brick is not brought up to date";
                };
        return option + ": " + consequence;
    }

    private void add(String kind, boolean severe, String text, String advice) {
        problems.add(new VolumeProblem(kind, severe, text, advice.replace("%s", volume.name())));
    }
}
