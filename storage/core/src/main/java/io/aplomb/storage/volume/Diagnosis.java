package io.aplomb.storage.volume;

import io.aplomb.api.platform.VolumeProblem;
import io.aplomb.api.platform.VolumeProblem.Effect;
import io.aplomb.api.platform.VolumeProblem.Kind;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.BrickStatus;
import io.aplomb.api.platform.VolumeStatus.CopyState;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import io.aplomb.base.text.Translated;
import io.aplomb.storage.volume.BrickReport.Heals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the status of a volume from its definition and its reports. */
public final class Diagnosis {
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
            it.add(Kind.STOPPED, "stopped");
        } else {
            if (!it.hasQuorum()) {
                it.add(Kind.NO_QUORUM, "no-quorum");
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
        return files(Heals::stalledFiles).isEmpty()
                ? definition.bricks().stream()
                        .mapToLong(each -> volume.report(each).heals().secondsLeft())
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
                .filter(each ->
                        each.has(Effect.PREVENTS_HEALS)
                                || (each.has(Effect.DELAYS_HEALS)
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
        if (!files(Heals::splitFiles).isEmpty()) {
            return VolumeState.SPLIT_BRAIN;
        }
        if (!definition.bricks().stream().allMatch(this::isOnline)) {
            return VolumeState.DEGRADED;
        }
        return definition.bricks().stream().anyMatch(each -> volume.report(each).mayHaveChanges())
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
            add(Kind.NO_CURRENT_COPY, "no-current-copy", String.join(", ", offlineCopies(set)));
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
                report.isFilling() ? CopyState.SYNCING : report.state().status(),
                report.displayedHeals(),
                report.space().sizeBytes(),
                report.space().freeBytes(),
                report.fill().receivedBytes());
    }

    private String files(Function<Heals, List<String>> list) {
        return definition.bricks().stream()
                .flatMap(each -> list.apply(volume.report(each).heals()).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private void checkHeals() {
        String split = files(Heals::splitFiles);
        if (!split.isEmpty()) {
            // Clients get errors for these files.
            problems.add(
                    VolumeProblem.of(
                            Kind.SPLIT_BRAIN,
                            true,
                            text("split-brain", split),
                            text("split-brain.advice")));
        }
        String stalled = files(Heals::stalledFiles);
        if (!stalled.isEmpty()) {
            add(Kind.HEAL_STALLED, text("heal-stalled", stalled), adviceForStall());
        }
    }

    /** The servers start the heals again every few seconds, so no command is needed for that. */
    private Translated adviceForStall() {
        String full = nodes(BrickReport::isFull);
        return full.isEmpty()
                ? text(
                        "heal-stalled.advice",
                        nodes(report -> !report.heals().stalledFiles().isEmpty()))
                : text("heal-stalled.full.advice", full);
    }

    private String nodes(Predicate<BrickReport> selected) {
        return definition.bricks().stream()
                .filter(each -> selected.test(volume.report(each)))
                .map(volume::node)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private String label(Brick brick) {
        return volume.node(brick) + ':' + brick.path();
    }

    private void checkBrick(Brick brick) {
        BrickReport report = volume.report(brick);
        String name = label(brick);
        if (report.diskFault().isPresent()) {
            add(
                    Kind.DISK_FAILED,
                    text(
                            report.diskFault() == DiskFault.HUNG
                                    ? "disk-failed.hung"
                                    : "disk-failed",
                            name),
                    text("disk-failed.advice", volume.node(brick)));
            return;
        }
        if (report.isFilling()) {
            add(Kind.BRICK_DOWN, "brick-filling", name, report.fill().receivedBytes() / 1_000_000);
            return;
        }
        switch (report.state()) {
            case ONLINE -> {
                if (report.isFull()) {
                    add(
                            Kind.BRICK_FULL,
                            text(
                                    report.space().isLimitedByInodes()
                                            ? "brick-full.inodes"
                                            : "brick-full",
                                    name,
                                    report.space().usedPercent()),
                            text(
                                    brick.arbiter()
                                            ? "brick-full.arbiter.advice"
                                            : "brick-full.advice"));
                }
            }
            case STOPPED -> add(Kind.BRICK_DOWN, "brick-down", name);
            case UNCONNECTED ->
                    add(
                            Kind.BRICK_DOWN,
                            text("brick-down.unconnected", name),
                            text("brick-down.advice"));
            case MISSING, EMPTY -> add(Kind.NO_DISK, "no-disk", name);
            case UNKNOWN -> add(Kind.BRICK_UNKNOWN, "brick-unknown", name);
        }
    }

    private void checkAccess() {
        if (!volume.requiresTls()) {
            add(Kind.NO_TLS, "no-tls");
        }
        for (Brick brick : definition.bricks()) {
            BrickReport report = volume.report(brick);
            if (report.isOnline() && !report.has(Protection.PRIVATE_DIRECTORY)) {
                add(Kind.BRICK_EXPOSED, "brick-exposed", label(brick));
            }
        }
    }

    private void checkSettings() {
        if (definition.replicas() == 2) {
            add(
                    Kind.NO_ARBITER,
                    text(
                            definition.allowsTwoWriters() ? "no-arbiter.two-writers" : "no-arbiter",
                            volume.node(definition.bricks().getFirst())),
                    text("no-arbiter.advice"));
        }
        Safety.missingOptions(definition).keySet().stream()
                .map(this::danger)
                .distinct()
                .forEach(danger -> add(Kind.UNSAFE_OPTION, danger, text("unsafe-option.advice")));
    }

    private Translated danger(String option) {
        if (Safety.COHERENCE_OPTIONS.containsKey(option)) {
            return text("unsafe-option.caches");
        }
        int timeoutS = Safety.pingTimeoutS(definition);
        return text(
                "unsafe-option."
                        + (option.equals(Safety.PING_TIMEOUT) && timeoutS == 0
                                ? "no-timeout"
                                : option),
                option,
                timeoutS);
    }

    /** Adds a problem whose advice has the key of its text, followed by {@code .advice}. */
    private void add(Kind kind, String key, Object... values) {
        add(kind, text(key, values), text(key + ".advice", values));
    }

    private void add(Kind kind, Translated text, Translated advice) {
        problems.add(VolumeProblem.of(kind, text, advice));
    }

    /** Returns a message, whose first value is always the name of the volume. */
    private Translated text(String key, Object... values) {
        return Translated.of(
                Diagnosis.class,
                key,
                Stream.concat(Stream.of(volume.name()), Stream.of(values)).toArray());
    }
}
