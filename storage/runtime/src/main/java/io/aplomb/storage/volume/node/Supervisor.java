package io.aplomb.storage.volume.node;

import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.gluster.BrickFiles;
import io.aplomb.storage.gluster.BrickSeed;
import io.aplomb.storage.gluster.FormerPorts;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.gluster.GlusterTls;
import io.aplomb.storage.gluster.Glusterd;
import io.aplomb.storage.gluster.LocalBrick;
import io.aplomb.storage.gluster.SelfHealDaemon;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickReport;
import io.aplomb.storage.volume.BrickReport.Comparison;
import io.aplomb.storage.volume.BrickReport.Condition;
import io.aplomb.storage.volume.BrickReport.Heals;
import io.aplomb.storage.volume.BrickReport.Space;
import io.aplomb.storage.volume.BrickState;
import io.aplomb.storage.volume.BrickWatch;
import io.aplomb.storage.volume.Definition;
import io.aplomb.storage.volume.Safety;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that watches this machine's bricks of one volume. It starts glusterd, restarts dead
 * bricks and a dead self-heal daemon, examines heals that do not advance, and commits what it
 * finds. It ends with the volume or the node. Thread-safe.
 */
final class Supervisor {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    private static final long INTERVAL_MS = 1_000;

    /** Each attempt takes Gluster's lock on all servers. */
    private static final long OPTIONS_RETRY_MS = 60_000;

    private final String name;
    private final Supplier<Optional<ClusterNode>> nodes;
    private final ServerClient peers;
    private final GlusterTls tls;
    private final Loop loop;

    /** Runs the monitors, because the other loop can wait for a brick or a disk that hangs. */
    private final Loop monitoring;

    private final Comparisons comparisons;
    private final Loop comparing;

    private final BrickDurability durability = new BrickDurability();
    private final StaleBricks staleBricks = new StaleBricks();

    private final Function<Brick, BrickTransfer> transfers;
    private final Map<String, BrickFiller> fillers = new ConcurrentHashMap<>();

    /** Held while a restore prepares files beside the bricks. */
    private final ReentrantLock seeding = new ReentrantLock();

    private boolean hasDiscardedSeeds; // confined to comparing

    /**
     * Finds the stale bricks, and watches the fillings. The main loop may then be waiting for the
     * server that is lost.
     */
    private final Loop examining;

    private final Map<Brick, BrickMonitor> monitors = new HashMap<>(); // confined to monitoring
    private final Map<String, FormerPorts> formerPorts = new HashMap<>(); // confined to monitoring

    /** The latest reports, committed or not, by the name of the brick. */
    private final Map<String, BrickReport> latest = new ConcurrentHashMap<>();

    // The following fields belong to the thread.
    private final Map<String, BrickWatch> watches = new HashMap<>();
    private BrickWatch healDaemonWatch = new BrickWatch(SystemClock.nowMs());
    private final Map<String, String> failures = new HashMap<>();
    private long nextOptionsMs = SystemClock.nowMs();

    private Supervisor(
            String name,
            Supplier<Optional<ClusterNode>> nodes,
            ServerClient peers,
            GlusterTls tls,
            Function<Brick, BrickTransfer> transfers) {
        this.name = name;
        this.transfers = transfers;
        this.tls = tls;
        this.nodes = nodes;
        this.peers = peers;
        this.loop = new Loop("volume-" + name, this::round, () -> INTERVAL_MS).onPlatformThread();
        this.monitoring = new Loop("bricks-" + name, this::monitor, () -> INTERVAL_MS);
        this.comparisons = new Comparisons(peers);
        this.comparing =
                new Loop("comparison-" + name, this::compare, () -> INTERVAL_MS).onPlatformThread();
        this.examining = new Loop("stale-" + name, this::examine, () -> INTERVAL_MS);
    }

    static Supervisor start(
            String name,
            Supplier<Optional<ClusterNode>> nodes,
            ServerClient peers,
            GlusterTls tls,
            Function<Brick, BrickTransfer> transfers) {
        Supervisor supervisor = new Supervisor(name, nodes, peers, tls, transfers);
        supervisor.loop.start();
        supervisor.monitoring.start();
        supervisor.comparing.start();
        supervisor.examining.start();
        return supervisor;
    }

    boolean hasEnded() {
        return loop.isStopped();
    }

    void stop() {
        examining.stop();
        comparing.stop();
        monitoring.stop();
        loop.stop();
        fillers.values().forEach(BrickFiller::stop);
    }

    /** Returns a fresh report, with what only watching over time shows. */
    BrickReport examine(Brick brick) throws IOException {
        BrickReport fresh = filler(brick).examine();
        BrickReport known = latest.getOrDefault(fresh.brick(), fresh);
        boolean unconnected = fresh.isOnline() && known.state() == BrickState.UNCONNECTED;
        return fresh.with(
                unconnected
                        ? new Condition(known.state(), fresh.condition().protections())
                        : fresh.condition(),
                new Heals(
                        pending(fresh),
                        known.heals().splitFiles(),
                        known.heals().stalledFiles(),
                        known.heals().secondsLeft()),
                comparisons.state(),
                known.diskFault(),
                staleBricks.reportedBy(fresh.brick()));
    }

    /** Returns the number of pending heals, including those of which Gluster has no record. */
    private long pending(BrickReport fresh) {
        return Math.max(fresh.heals().pending(), comparisons.differingFiles());
    }

    /** Implements {@link BrickFiller#begin}. */
    void beginFilling(Volume volume, Brick brick) throws IOException, InterruptedException {
        seeding(() -> filler(brick).begin(peers.observe(volume, _ -> true)));
    }

    /**
     * Runs work that uses a {@link BrickSeed} or moves a brick, unless other such work is running.
     */
    void seeding(Loop.Task work) throws IOException, InterruptedException {
        if (!seeding.tryLock()) {
            throw new IOException("a restore is writing to the bricks");
        }
        try {
            work.run();
        } finally {
            seeding.unlock();
        }
    }

    private BrickFiller filler(Brick brick) {
        return fillers.computeIfAbsent(
                brick.name(),
                _ -> new BrickFiller(new LocalBrick(name, brick), peers, transfers.apply(brick)));
    }

    Comparisons comparisons() {
        return comparisons;
    }

    /** Returns what keeps this machine's bricks from being durable. */
    List<String> problems() {
        return durability.problems();
    }

    private void compare() throws IOException, InterruptedException {
        Optional<VolumeStore> store = nodes.get().map(VolumeStore::new);
        Optional<Volume> volume = store.flatMap(each -> each.find(name));
        if (volume.isPresent()) {
            for (Brick brick : volume.get().bricksOn(store.orElseThrow().node().self())) {
                durability.check(new LocalBrick(name, brick));
            }
            comparisons.check(store.orElseThrow(), volume.get());
            if (!hasDiscardedSeeds) {
                hasDiscardedSeeds = true;
                discardSeeds(volume.get().bricksOn(store.orElseThrow().node().self()));
            }
        }
    }

    /** Frees the space of a restore that a former daemon has left unfinished. */
    private void discardSeeds(List<Brick> bricks) throws IOException, InterruptedException {
        for (Brick brick : bricks) {
            BrickSeed seed = new BrickSeed(new BrickFiles(Path.of(brick.path())));
            if (seed.exists()) {
                seeding(seed::discard);
            }
        }
    }

    private void examine() throws IOException, InterruptedException {
        Optional<VolumeStore> store = nodes.get().map(VolumeStore::new);
        Optional<Volume> volume = store.flatMap(each -> each.find(name));
        if (volume.isPresent()) {
            for (Brick brick : volume.get().bricksOn(store.orElseThrow().node().self())) {
                filler(brick).check(store.orElseThrow().reachable(volume.get()));
            }
            staleBricks.check(store.orElseThrow(), volume.get());
        }
    }

    private void monitor() throws IOException, InterruptedException {
        VolumeStore store = nodes.get().map(VolumeStore::new).orElse(null);
        Volume volume = store == null ? null : store.find(name).orElse(null);
        if (store == null || volume == null) {
            return;
        }
        String self = store.node().self();
        boolean resting = new VolumeResources(store.node().state()).restingNodes().contains(self);
        // In standby or maintenance, only the end of a known fault is awaited.
        List<Brick> bricks =
                volume.bricksOn(self).stream()
                        .filter(brick ->
                                (volume.definition().started() && !resting)
                                        || volume.report(brick).diskFault().isPresent())
                        .toList();
        monitors.keySet().retainAll(bricks);
        for (Brick brick : bricks) {
            monitors.computeIfAbsent(brick, _ -> new BrickMonitor(volume, brick))
                    .check(store, volume);
        }
        for (Brick brick : volume.bricksOn(self)) {
            formerPorts
                    .computeIfAbsent(brick.name(), _ -> new FormerPorts())
                    .observe(Glusterd.brickPort(name, brick));
            if (!volume.report(brick).state().lacksDisk()) {
                new LocalBrick(name, brick).limitFileSize(mayBeHealed(volume, brick));
            }
        }
    }

    private static boolean mayBeHealed(Volume volume, Brick brick) {
        List<Brick> set = volume.definition().setOf(brick);
        return set.stream().allMatch(each -> volume.report(each).isOnline())
                && set.stream()
                        .anyMatch(each ->
                                !each.equals(brick) && volume.report(each).mayHaveChanges());
    }

    private void round() throws InterruptedException {
        Optional<VolumeStore> store = nodes.get().map(VolumeStore::new);
        Optional<Volume> volume = store.flatMap(each -> each.find(name));
        if (volume.isEmpty()) {
            stop();
        } else {
            check(store.orElseThrow(), volume.get());
        }
    }

    private void check(VolumeStore store, Volume volume) throws InterruptedException {
        String self = store.node().self();
        Set<String> restingNodes = new VolumeResources(store.node().state()).restingNodes();
        boolean resting = restingNodes.contains(self);
        if (!resting) {
            attempt("start glusterd", () -> startGlusterd(volume));
        }
        attempt("read the definition", () -> followDefinition(store, volume));
        if (!volume.definition().started()) {
            watches.clear();
            healDaemonWatch = new BrickWatch(SystemClock.nowMs());
            return;
        }
        for (Brick brick : volume.bricksOn(self)) {
            LocalBrick local = new LocalBrick(name, brick);
            BrickWatch watch =
                    watches.computeIfAbsent(brick.name(), _ -> new BrickWatch(SystemClock.nowMs()));
            BrickReport report = observe(volume, local, watch);
            attempt("report " + brick.path(), () -> report(store, volume, brick, watch));
            if (!resting
                    && !report.diskFault().isPresent()
                    && watch.takeRestart(report.state(), SystemClock.nowMs())) {
                attempt(
                        "restart " + brick.path(),
                        () -> restart(volume, local, report, restingNodes));
            }
            watchHeals(store.reachable(volume), brick, report, watch);
            attempt(
                    "free the space of deleted files",
                    () -> freeDeletedFiles(volume, local, report, watch));
        }
        if (restingNodes.isEmpty() && volume.nodes().getFirst().equals(self)) {
            attempt("set the safe options", () -> setOptions(store.reachable(volume)));
        }
        boolean needsHealDaemon =
                !resting
                        && volume.definition().healsItself()
                        && volume.bricksOn(self).stream()
                                .anyMatch(brick -> volume.report(brick).isOnline());
        if (needsHealDaemon) {
            attempt("restart the self-heal daemon", () -> watchHealDaemon(volume, restingNodes));
        } else {
            healDaemonWatch = new BrickWatch(SystemClock.nowMs());
        }
    }

    /**
     * Starts glusterd, unless this machine has yet to take the place of a lost server. Clients keep
     * connecting to that server's address. If a glusterd without TLS answers, each failed handshake
     * leaves an error in OpenSSL's queue, for which the client then closes its connection to a
     * healthy brick.
     */
    private void startGlusterd(Volume volume) throws IOException, InterruptedException {
        if (volume.isKnownTo(Glusterd.storedId(), Glusterd.version(name))) {
            if (Glusterd.ensureRunning()) {
                LOG.info("{}: started glusterd", name);
            }
        } else if (volume.hasManagementTls() && !GlusterTls.isEnabled()) {
            // The operating system may have started one.
            tls.enable();
        }
    }

    private void setOptions(Volume volume) throws IOException, InterruptedException {
        Map<String, String> options = Safety.automaticOptions(volume.definition());
        if (!options.isEmpty()
                && SystemClock.nowMs() >= nextOptionsMs
                && Glusterd.version(name) == volume.version()
                && volume.isComplete()) {
            nextOptionsMs = SystemClock.nowMs() + OPTIONS_RETRY_MS;
            LOG.info("{}: setting {}", name, options);
            Gluster.LOCAL.set(name, options);
        }
    }

    /** Restarts the self-heal daemon after the same delays as a brick. */
    private void watchHealDaemon(Volume volume, Set<String> resting)
            throws IOException, InterruptedException {
        SelfHealDaemon daemon = new SelfHealDaemon(name);
        BrickState state =
                healDaemonWatch.observe(
                        daemon.isRunning() ? BrickState.ONLINE : BrickState.STOPPED,
                        daemon.isConnected(),
                        SystemClock.nowMs());
        if (healDaemonWatch.takeRestart(state, SystemClock.nowMs())) {
            requireHarmlessStart(volume, resting);
            if (state == BrickState.UNCONNECTED) {
                daemon.kill();
            }
            forceStart("the self-heal daemon");
        }
    }

    /**
     * Kills the self-heal daemon if it may hold the space that a full brick needs. It goes on
     * healing a file that has been deleted, and keeps that file open until it has finished.
     */
    private void freeDeletedFiles(
            Volume volume, LocalBrick local, BrickReport report, BrickWatch watch)
            throws IOException {
        boolean full =
                report.isFull()
                        || volume.definition().setOf(local.brick()).stream()
                                .anyMatch(brick -> volume.report(brick).isFull());
        if (watch.takeDeletedFiles(
                full && !report.mayHaveChanges() ? local.deletedOpenFiles() : Set.of(),
                SystemClock.nowMs())) {
            LOG.info("{}: ending the self-heal daemon, which may keep deleted files open", name);
            new SelfHealDaemon(name).kill();
        }
    }

    private void watchHeals(Volume volume, Brick brick, BrickReport report, BrickWatch watch)
            throws InterruptedException {
        List<BrickReport> set =
                volume.definition().setOf(brick).stream()
                        .map(each -> each.equals(brick) ? report : volume.report(each))
                        .toList();
        boolean whole = set.stream().allMatch(BrickReport::isOnline);
        long pending =
                report.heals().pending() == 0
                        ? 0
                        : set.stream().mapToLong(each -> each.heals().pending()).sum();
        if (watch.takeExamination(pending, whole, SystemClock.nowMs())) {
            attempt(
                    "examine the heals of " + brick.path(),
                    () -> {
                        HealExamination.Findings found =
                                new HealExamination(volume, brick, peers).run(watch);
                        recordBlockedFiles(report, found.split(), found.stalled());
                        // By themselves, the self-heal daemons try again only after ten minutes.
                        Gluster.LOCAL.startHeal(name);
                    });
        } else if (whole && !watch.isStalled(SystemClock.nowMs())) {
            recordBlockedFiles(report, report.heals().splitFiles(), List.of());
        }
    }

    private void recordBlockedFiles(BrickReport report, List<String> split, List<String> stalled) {
        Heals heals = report.heals();
        latest.put(
                report.brick(),
                report.with(new Heals(heals.pending(), split, stalled, heals.secondsLeft())));
    }

    /** Changes that are made with the {@code gluster} command reach the store in this way. */
    private void followDefinition(VolumeStore store, Volume volume)
            throws IOException, InterruptedException {
        long version = Glusterd.version(name);
        if (version > volume.version()) {
            Definition definition = Gluster.LOCAL.definition(name);
            store.update(name, known -> known.withDefinition(version, definition));
        }
    }

    private BrickReport observe(Volume volume, LocalBrick local, BrickWatch watch) {
        BrickReport committed = volume.report(local.brick());
        BrickReport report;
        try {
            BrickReport found = filler(local.brick()).examine();
            if (found.state().lacksDisk()) {
                // Gluster's own check does not notice an empty disk under a running process.
                local.kill();
            }
            // Without self-heal daemons, a sound brick may have no client.
            boolean connected = !volume.definition().healsItself() || local.isConnected();
            long nowMs = SystemClock.nowMs();
            long pending = pending(found);
            Heals known = latest.getOrDefault(found.brick(), committed).heals();
            report =
                    committed.with(
                            new Condition(
                                    watch.observe(found.state(), connected, nowMs),
                                    found.condition().protections()),
                            found.space(),
                            found.fill(),
                            new Heals(
                                    pending,
                                    known.splitFiles(),
                                    known.stalledFiles(),
                                    watch.takeSecondsLeft(pending, nowMs)),
                            comparisons.state());
        } catch (IOException failed) {
            log("examine " + local.brick().path(), failed);
            report =
                    committed.with(
                            new Condition(BrickState.EMPTY, committed.condition().protections()),
                            new Space(0, 0, 0),
                            Heals.of(0),
                            Comparison.NOT_DUE);
        }
        latest.put(report.brick(), report);
        return report;
    }

    private void report(VolumeStore store, Volume volume, Brick brick, BrickWatch watch)
            throws IOException, InterruptedException {
        BrickReport report = Objects.requireNonNull(latest.get(brick.name()));
        if (store.node().view().hasQuorum()
                && watch.takeReport(volume.report(brick), report, SystemClock.nowMs())) {
            store.update(
                    name,
                    known ->
                            known.withReport(
                                    brick,
                                    report.condition(),
                                    report.space(),
                                    report.heals(),
                                    report.comparison(),
                                    report.fill()));
        }
    }

    private void restart(Volume volume, LocalBrick local, BrickReport report, Set<String> resting)
            throws IOException, InterruptedException {
        if (report.state() == BrickState.UNCONNECTED) {
            local.kill();
        }
        requireHarmlessStart(volume, resting);
        forceStart("the brick " + local.brick().path());
    }

    private void requireHarmlessStart(Volume volume, Set<String> resting)
            throws IOException, InterruptedException {
        // This fails if the administrator has stopped the volume.
        Set<String> offline = Gluster.LOCAL.run("volume", "status", name).offlineBricks();
        Volume current = peers.observe(volume, node -> !resting.contains(node));
        Optional<Brick> obstacle = Safety.obstacleToForcedStart(current, offline);
        if (obstacle.isPresent()) {
            throw new IOException(
                    "Gluster would also start %s, which lacks its disk or is out of service"
                            .formatted(obstacle.get().name()));
        }
    }

    /** Has Gluster start every process of the volume that does not run, on all servers. */
    private void forceStart(String process) throws IOException, InterruptedException {
        LOG.info("{}: restarting {}", name, process);
        Gluster.LOCAL.change("start", name, List.of("force"));
    }

    private void attempt(String what, Loop.Task work) throws InterruptedException {
        try {
            work.run();
            failures.remove(what);
        } catch (IOException failed) {
            log(what, failed);
        }
    }

    /** Logs a failure once, and not at each repetition. */
    private void log(String what, IOException failed) {
        String reason = String.valueOf(failed.getMessage());
        if (!reason.equals(failures.put(what, reason))) {
            LOG.warn("{}: cannot {}: {}", name, what, reason);
        }
    }
}
