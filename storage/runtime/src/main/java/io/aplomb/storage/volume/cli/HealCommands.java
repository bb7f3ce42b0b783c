package io.aplomb.storage.volume.cli;

import static java.util.Objects.requireNonNull;

import io.aplomb.api.platform.VolumeProblem;
import io.aplomb.base.Suggestions;
import io.aplomb.base.TextTable;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.gluster.FileCopy;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickReport;
import io.aplomb.storage.volume.Conflict;
import io.aplomb.storage.volume.Diagnosis;
import io.aplomb.storage.volume.Filling;
import io.aplomb.storage.volume.HealProgress;
import io.aplomb.storage.volume.Safety;
import io.aplomb.storage.volume.Tuning;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

/** The subcommands {@code heal} and {@code resolve}. */
final class HealCommands {
    private static final Duration START_LIMIT = Duration.ofSeconds(30);
    static final Duration HEAL_LIMIT = Duration.ofDays(7);
    private static final Duration BRICK_PAUSE = Duration.ofMillis(100);
    private static final int CHECKSUM_DIGITS = 16;
    static final String NEW_DISK = "--new-disk";

    private HealCommands() {}

    /**
     * A file in split brain.
     *
     * @param kept where the copies that were overwritten have been saved, as {@code NODE:PATH}
     */
    private record Divergence(String path, List<FileCopy> copies, List<String> kept) {}

    static int heal(VolumeCall call) throws CommandFailure, IOException, InterruptedException {
        String name = call.operand(0);
        if (call.arguments().has(NEW_DISK)) {
            reset(call, call.observe(name), call.required(NEW_DISK));
        } else {
            awaitFilled(call, name);
            start(call, name);
        }
        awaitHealed(call, name);
        compare(call, call.whole(name));
        awaitHealed(call, name);
        return call.finish(name);
    }

    /** Finds and repairs the damage of which Gluster has no record. */
    private static void compare(VolumeCall call, Volume volume) throws IOException {
        for (Brick brick : volume.definition().bricks()) {
            if (!brick.arbiter() && volume.definition().replicas() > 1) {
                call.progress(
                        "comparing the brick on %s with the others".formatted(volume.node(brick)));
                int repaired = call.peers().compare(volume, brick);
                if (repaired > 0) {
                    call.progress(
                            "repaired %d entries that another brick had lost".formatted(repaired));
                }
            }
        }
    }

    /** Starts the heals. Gluster refuses until the self-heal daemons have joined a new glusterd. */
    private static void start(VolumeCall call, String name)
            throws CommandFailure, IOException, InterruptedException {
        call.await(
                START_LIMIT,
                () -> {
                    Gluster gluster = call.gluster(call.whole(name));
                    try {
                        gluster.startHeal(name);
                        return Optional.empty();
                    } catch (IOException refused) {
                        return Optional.of(String.valueOf(refused.getMessage()));
                    }
                });
    }

    /**
     * Creates a brick anew on an empty disk. Gluster marks the other bricks as its sources before
     * it starts it, and restarts the self-heal daemons, which begin by themselves. A brick that is
     * online or being filled is left as it is, so the command can be repeated.
     */
    private static void reset(VolumeCall call, Volume volume, String label)
            throws CommandFailure, IOException, InterruptedException {
        List<Brick> bricks = volume.definition().bricks();
        List<String> labels =
                bricks.stream().map(each -> volume.node(each) + ':' + each.path()).toList();
        if (!labels.contains(label)) {
            throw CommandFailure.because(
                    "the volume has no brick '%s'".formatted(label),
                    "  " + Suggestions.advice(label, labels));
        }
        reset(
                call,
                volume,
                bricks.get(labels.indexOf(label)),
                call.arguments().confirms(NewBricks.ROOT_DISK));
    }

    static void reset(VolumeCall call, Volume volume, Brick brick, boolean rootDisk)
            throws CommandFailure, IOException, InterruptedException {
        String label = volume.node(brick) + ':' + brick.path();
        if (volume.report(brick).isOnline() || volume.report(brick).isFilling()) {
            return;
        }
        Optional<String> objection = Safety.objectionToReset(volume, brick);
        if (objection.isPresent()) {
            throw CommandFailure.because(
                    "%s was not changed: %s".formatted(label, objection.get()),
                    "  see: aplomb volume status " + volume.name());
        }
        boolean ownDisk = !brick.arbiter() && !rootDisk;
        call.peers().prepareReset(volume, brick, ownDisk);
        call.progress("creating the brick " + label);
        Gluster gluster = call.peers().gluster(volume.node(brick));
        List<String> arguments = List.of(brick.name(), brick.name(), "commit", "force");
        FutureTask<Boolean> reset =
                new FutureTask<>(() -> {
                    gluster.change("reset-brick", volume.name(), arguments);
                    return true;
                });
        Thread resetting = Thread.startVirtualThread(reset);
        // The command can last for 15 s after the brick's start. Each name that the heals create
        // in that time would be healed again after the filling, with all entries of a directory.
        boolean online = false;
        while (!online && !resetting.join(BRICK_PAUSE)) {
            online = call.observe(volume.name()).report(brick).isOnline();
        }
        if (online) {
            fill(call, volume, brick);
        }
        try {
            reset.get();
        } catch (ExecutionException failed) {
            throw new IOException(requireNonNull(failed.getCause()).getMessage(), failed);
        }
        if (!online) {
            fill(call, volume, brick);
        }
    }

    /** Has a brick that Gluster has just created filled by a direct copy, if that is possible. */
    static void fill(VolumeCall call, Volume volume, Brick brick)
            throws CommandFailure, IOException, InterruptedException {
        String label = volume.node(brick) + ':' + brick.path();
        call.await(
                ClientResources.LIMIT,
                () ->
                        call.observe(volume.name()).report(brick).isOnline()
                                ? Optional.empty()
                                : Optional.of("waiting for the brick " + label));
        try {
            if (!brick.arbiter()) {
                call.peers().beginFilling(volume, brick);
            }
        } catch (IOException refused) {
            call.progress(
                    "Gluster's heals fill the brick, which is slower: " + refused.getMessage());
        }
    }

    /** Waits until no brick is being filled, and fails if another one is lost meanwhile. */
    static void awaitFilled(VolumeCall call, String name)
            throws CommandFailure, IOException, InterruptedException {
        call.await(
                HEAL_LIMIT,
                () -> {
                    Volume volume = call.observe(name);
                    for (Brick brick : volume.definition().bricks()) {
                        BrickReport report = volume.report(brick);
                        if (report.isFilling()) {
                            VolumeCall.requireOnline(volume, Filling.others(volume, brick));
                            return Optional.of(
                                    "filling the brick on %s: %d MB received"
                                            .formatted(
                                                    volume.node(brick),
                                                    report.fill().receivedBytes() / 1_000_000));
                        }
                    }
                    return Optional.empty();
                });
    }

    /** Waits until nothing is pending, and fails if a brick is lost or the heals are blocked. */
    static void awaitHealed(VolumeCall call, String name)
            throws CommandFailure, IOException, InterruptedException {
        awaitFilled(call, name);
        tune(call, call.whole(name));
        AtomicLong progressMs = new AtomicLong(SystemClock.nowMs());
        HealProgress heals = new HealProgress();
        AtomicLong lastTotal = new AtomicLong();
        call.await(
                HEAL_LIMIT,
                () -> {
                    Volume volume = call.whole(name);
                    LongSummaryStatistics pending =
                            volume.reports().values().stream()
                                    .mapToLong(BrickReport::displayedHeals)
                                    .summaryStatistics();
                    if (pending.getSum() < lastTotal.getAndSet(pending.getSum())) {
                        progressMs.set(SystemClock.nowMs());
                    }
                    Optional<VolumeProblem> obstacle =
                            Diagnosis.obstacleToHeals(
                                    call.store().status(volume),
                                    SystemClock.nowMs() - progressMs.get());
                    if (obstacle.isPresent()) {
                        throw CommandFailure.because(
                                obstacle.get().text(), "  " + obstacle.get().advice());
                    }
                    heals.observe(pending.getMax(), SystemClock.nowMs());
                    return pending.getSum() == 0
                            ? Optional.empty()
                            : Optional.of(heals.describe(SystemClock.nowMs()));
                });
    }

    /**
     * Gives a volume that was adopted, or made by an earlier release, the options for fast heals.
     */
    private static void tune(VolumeCall call, Volume volume) throws InterruptedException {
        Map<String, String> options = Tuning.missingOptions(volume.definition());
        options.forEach(
                (option, value) -> call.progress("setting %s to %s".formatted(option, value)));
        try {
            call.gluster(volume).set(volume.name(), options);
        } catch (IOException refused) {
            call.progress("Warning: the heals keep their present speed: " + refused.getMessage());
        }
    }

    static int resolve(VolumeCall call) throws CommandFailure, IOException, InterruptedException {
        List<String> operands = call.arguments().operands();
        Volume volume = call.whole(operands.getFirst());
        String path = operands.size() > 1 ? operands.getLast() : "";
        List<Conflict> conflicts =
                call.peers().conflicts(volume.nodes().getFirst(), volume.name(), path);
        if (!path.isEmpty() && conflicts.isEmpty()) {
            throw CommandFailure.because(
                    "%s is not in split brain".formatted(path),
                    "  list those that are: aplomb volume resolve " + volume.name());
        }
        if (call.arguments().has("--keep")) {
            if (path.isEmpty()) {
                throw CommandFailure.because("--keep needs the path of one file");
            }
            return keep(call, volume, conflicts.getFirst(), call.required("--keep"));
        }
        List<Divergence> all = new ArrayList<>();
        for (Conflict each : conflicts) {
            all.add(new Divergence(each.path(), copies(call, volume, each), List.of()));
        }
        return call.print(
                all,
                all.isEmpty()
                        ? "No file is in split brain.\n"
                        : table(all)
                                + "Choose a copy: aplomb volume resolve %s PATH --keep MACHINE\n"
                                        .formatted(volume.name()));
    }

    /** Returns the bricks that hold the contents of a file. */
    private static List<Brick> bricks(Volume volume, Conflict file) {
        return volume.definition().bricks().stream()
                .filter(each -> file.bricks().contains(each.name()))
                .limit(1)
                .flatMap(each -> volume.definition().setOf(each).stream())
                .filter(each -> !each.arbiter())
                .toList();
    }

    private static List<FileCopy> copies(VolumeCall call, Volume volume, Conflict file)
            throws IOException {
        List<FileCopy> copies = new ArrayList<>();
        for (Brick brick : bricks(volume, file)) {
            copies.add(call.peers().describeCopy(volume, brick, file));
        }
        return copies;
    }

    private static int keep(VolumeCall call, Volume volume, Conflict file, String node)
            throws CommandFailure, IOException, InterruptedException {
        List<Brick> bricks = bricks(volume, file);
        List<FileCopy> copies = copies(call, volume, file);
        int winner = copies.stream().map(FileCopy::node).toList().indexOf(node);
        if (winner < 0 || !copies.get(winner).exists()) {
            throw CommandFailure.because("%s has no copy of %s".formatted(node, file.path()));
        }
        if (file.gfids().size() > 1 && copies.stream().anyMatch(FileCopy::isDirectory)) {
            throw CommandFailure.because(
                    "%s was created on both sides and is a directory, whose files could be lost; nothing was changed"
                            .formatted(file.path()),
                    "  merge it by hand, as Gluster's manual describes under split brain");
        }
        List<String> kept = new ArrayList<>();
        for (int i = 0; i < bricks.size(); i++) {
            if (i != winner && copies.get(i).exists() && !copies.get(i).isDirectory()) {
                kept.add(
                        copies.get(i).node()
                                + ':'
                                + call.peers().keepCopy(volume, bricks.get(i), file));
            }
        }
        call.gluster(volume).resolve(volume.name(), file, bricks.get(winner));
        StringBuilder text =
                new StringBuilder("%s now has the copy of %s.\n".formatted(file.path(), node));
        kept.forEach(each -> text.append("The other copy is kept as ").append(each).append('\n'));
        return call.print(new Divergence(file.path(), copies, kept), text.toString());
    }

    private static String table(List<Divergence> all) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("PATH", "NODE", "BYTES", "MODIFIED", "ACCESS", "SHA-256"));
        for (Divergence file : all) {
            for (FileCopy each : file.copies) {
                String content =
                        each.sha256().isEmpty()
                                ? each.type()
                                : each.sha256().substring(0, CHECKSUM_DIGITS);
                rows.add(
                        List.of(
                                file.path,
                                each.node(),
                                Long.toString(each.sizeBytes()),
                                each.modified(),
                                each.access(),
                                content));
            }
        }
        return TextTable.of(rows);
    }
}
