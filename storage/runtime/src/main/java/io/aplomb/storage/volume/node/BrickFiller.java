package io.aplomb.storage.volume.node;

import io.aplomb.host.time.Poll;
import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.gluster.BrickStaging;
import io.aplomb.storage.gluster.DurableNames;
import io.aplomb.storage.gluster.LocalBrick;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickReport;
import io.aplomb.storage.volume.BrickReport.Fill;
import io.aplomb.storage.volume.Filling;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Filling} of one brick of this machine. It continues by itself after an interruption.
 * If it cannot succeed, or clients need the brick, it leaves the work to Gluster's heals.
 * Thread-safe.
 */
final class BrickFiller {
    private static final Logger LOG = LoggerFactory.getLogger(BrickFiller.class);

    /** The failures, with a source that stays online, after which the filling is given up. */
    private static final int MAX_FAILURES = 3;

    /** The time for which clients may lack a quorum. A restarted brick returns within it. */
    private static final long OUTAGE_LIMIT_MS = 15_000;

    /** The time in which a killed brick ends, or the supervisor starts one. */
    private static final Duration PROCESS_LIMIT = Duration.ofSeconds(20);

    /** The time in which the cluster notices that the source is lost. */
    private static final long RETRY_MS = 5_000;

    private static final String NO_SOURCE = "each other copy lacks some changes";

    private final LocalBrick local;
    private final BrickStaging staging;
    private final ServerClient peers;
    private final BrickTransfer transfer;

    private volatile @Nullable Brick source;

    /** What makes the filling wrong for the moment. */
    private volatile Optional<String> harm = Optional.empty();

    /** What makes it impossible. */
    private volatile Optional<String> obstacle = Optional.empty();

    private final AtomicLong receivedBytes = new AtomicLong();

    /** What had been received when the present attempt began. */
    private volatile long earlierBytes;

    private final AtomicInteger failures = new AtomicInteger();

    // The following fields are guarded by this.
    private @Nullable Thread worker;
    private long servedMs = SystemClock.nowMs();

    BrickFiller(LocalBrick local, ServerClient peers, BrickTransfer transfer) {
        this.local = local;
        this.staging = new BrickStaging(Path.of(local.brick().path()));
        this.peers = peers;
        this.transfer = transfer;
    }

    /** Examines the brick, and adds the progress. A filling can begin or end meanwhile. */
    BrickReport examine() throws IOException {
        boolean active = staging.exists();
        BrickReport report = local.examine();
        if (active || (!report.isOnline() && staging.exists())) {
            long bytes =
                    receivedBytes.accumulateAndGet(
                            earlierBytes + transfer.receivedBytes(), Math::max);
            return report.with(new Fill(true, bytes));
        }
        return report;
    }

    /**
     * Stops a brick that Gluster has just created, and begins to fill it.
     *
     * @param volume the volume with current reports
     * @throws IOException with the reason why Gluster's heals must fill it
     */
    synchronized void begin(Volume volume) throws IOException, InterruptedException {
        if (staging.exists()) {
            return;
        }
        Optional<String> objection = Filling.objection(volume, local.brick());
        if (objection.isPresent()) {
            throw new IOException(objection.get());
        }
        if (!staging.isPossible()) {
            throw new IOException("the brick is a mount point");
        }
        transfer.requirePossible(
                volume, completeCopy(volume).orElseThrow(() -> new IOException(NO_SOURCE)));
        staging.create();
        local.kill();
        if (!new Poll(PROCESS_LIMIT).until(() -> local.process().isEmpty())) {
            throw new IOException("the process of the brick does not end");
        }
        staging.takeOriginal();
        earlierBytes = 0;
        receivedBytes.set(0);
        failures.set(0);
        harm = Optional.empty();
        obstacle = Optional.empty();
        servedMs = SystemClock.nowMs();
    }

    /**
     * Starts or ends the work. Call it once a second.
     *
     * @param volume the volume with the committed reports of the nodes that are online
     */
    synchronized void check(Volume volume) throws IOException {
        if (!staging.exists() || !Filling.isNeededForQuorum(volume, local.brick())) {
            servedMs = SystemClock.nowMs();
        }
        if (!staging.exists()) {
            return;
        }
        if (SystemClock.nowMs() - servedMs >= OUTAGE_LIMIT_MS) {
            harm = Optional.of("clients need it for their quorum");
        } else if (!local.hasRoomIn(staging.directory())) {
            harm = Optional.of("its disk is full");
        } else {
            harm = Optional.empty();
        }
        Brick read = source;
        if (worker == null || !worker.isAlive()) {
            worker = Thread.ofPlatform().daemon().name("brick-filling").start(() -> work(volume));
        } else if (read != null && (harm.isPresent() || !volume.report(read).isOnline())) {
            worker.interrupt();
            transfer.abort();
        }
    }

    /** Ends the work, which the next daemon continues. */
    synchronized void stop() {
        Optional.ofNullable(worker).ifPresent(Thread::interrupt);
    }

    private void work(Volume known) {
        try {
            try {
                advance(known);
            } catch (IOException | RuntimeException failed) {
                LOG.warn(
                        "{}: cannot fill {}: {}",
                        local.volume(),
                        staging.brick(),
                        failed.toString());
                // The loss of the source interrupts this pause, and so does not count.
                Thread.sleep(RETRY_MS);
                if (failures.incrementAndGet() >= MAX_FAILURES) {
                    obstacle = Optional.of("the copy has failed: " + failed.getMessage());
                }
            }
        } catch (InterruptedException _) {
            LOG.info("{}: the filling of {} is interrupted", local.volume(), staging.brick());
        } finally {
            source = null;
        }
    }

    private void advance(Volume known) throws IOException, InterruptedException {
        if (isUnfinished()) {
            Optional<String> reason = obstacle.or(() -> harm);
            if (reason.isPresent()) {
                LOG.warn(
                        "{}: leaving {} to Gluster's heals, because {}",
                        local.volume(),
                        staging.brick(),
                        reason.get());
                staging.returnOriginal();
            } else if (areOthersOnline(known)) {
                attempt(peers.observe(known, _ -> true));
            }
        }
        if (!isUnfinished()) {
            staging.clear();
            new Poll(PROCESS_LIMIT).until(() -> local.process().isPresent());
            staging.delete();
        }
    }

    private boolean isUnfinished() throws IOException {
        return staging.holdsOriginal() && local.examine().state().lacksDisk();
    }

    private boolean areOthersOnline(Volume volume) {
        return Filling.others(volume, local.brick()).stream()
                .allMatch(each -> volume.report(each).isOnline());
    }

    /**
     * Returns a copy for which no other brick has recorded a missed change. Each write has reached
     * one of them, since this brick is no quorum. No heal can end while this brick is stopped.
     */
    private Optional<Brick> completeCopy(Volume volume) throws IOException {
        for (Brick copy : Filling.others(volume, local.brick())) {
            long missed = 0;
            for (Brick other : Filling.others(volume, local.brick())) {
                missed += other.equals(copy) ? 0 : peers.countChangesFor(volume, other, copy);
            }
            if (missed == 0 && !copy.arbiter()) {
                return Optional.of(copy);
            }
        }
        return Optional.empty();
    }

    private void attempt(Volume volume) throws IOException, InterruptedException {
        if (!areOthersOnline(volume)) {
            return;
        }
        Optional<String> objection = Filling.objection(volume, local.brick());
        Brick from = completeCopy(volume).orElse(null);
        if (from == null || objection.isPresent()) {
            obstacle = Optional.of(objection.orElse(NO_SOURCE));
            return;
        }
        LOG.info("{}: filling {} from {}", local.volume(), staging.brick(), volume.node(from));
        earlierBytes = receivedBytes.get();
        source = from;
        long entries = transfer.receive(volume, from, staging);
        source = null;
        DurableNames.prepare(staging.copy());
        staging.placeCopy();
        LOG.info("{}: {} has {} compared entries", local.volume(), staging.brick(), entries);
    }
}
