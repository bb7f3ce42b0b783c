package io.aplomb.storage.drbd.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.drbd.CopyReport;
import io.aplomb.storage.drbd.DeviceState;
import io.aplomb.storage.drbd.DrbdDiagnosis;
import io.aplomb.storage.drbd.DrbdTransitions;
import io.aplomb.storage.drbd.DrbdVolume;
import io.aplomb.storage.drbd.ResyncWatch;
import io.aplomb.storage.drbd.host.DeviceEvents;
import io.aplomb.storage.drbd.host.DrbdDevice;
import io.aplomb.storage.drbd.host.DrbdFiles;
import io.aplomb.storage.volume.node.VolumeResources;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of a DRBD volume. One thread answers the fence handler, and another reports the
 * state of the device and sets the promotion score. Thread-safe.
 */
final class LocalCopy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalCopy.class);

    /** I/O is suspended until the handler has its answer. */
    private static final long REQUEST_POLL_MS = 100;

    private static final long REPORT_INTERVAL_MS = 2_000;
    private static final long REST_INTERVAL_MS = 60_000;
    private static final long STATISTICS_INTERVAL_MS = 5_000;
    private static final long RECONNECT_AFTER_MS = 5_000;

    private final DrbdStore store;
    private final DrbdDevice device;
    private final DrbdFiles files;
    private final String self;

    private final AtomicBoolean deviceChanged = new AtomicBoolean(true);
    private final DeviceEvents events;
    private final Loop fencing;
    private final Loop reporting;

    // Guarded by this.
    private final ResyncWatch resync = new ResyncWatch();
    private DeviceState last = DeviceState.DOWN;
    private long examinedMs = SystemClock.nowMs();
    private long committedMs = SystemClock.nowMs();
    private long connectingMs = SystemClock.nowMs();

    LocalCopy(DrbdStore store, DrbdVolume volume) {
        this.store = store;
        this.device = new DrbdDevice(volume.name(), volume.device());
        this.files = new DrbdFiles(volume.name());
        this.self = store.node().self();
        this.events =
                new DeviceEvents(
                        volume.name(),
                        () -> {
                            deviceChanged.set(true);
                            wake();
                        });
        this.fencing =
                new Loop(
                        "drbd-fence-" + volume.name(), this::answerRequests, () -> REQUEST_POLL_MS);
        this.reporting =
                new Loop("drbd-report-" + volume.name(), this::follow, () -> REPORT_INTERVAL_MS)
                        .startingAfter(Duration.ofMillis(REPORT_INTERVAL_MS));
    }

    void start() {
        fencing.start();
        reporting.start();
    }

    private void answerRequests() throws IOException, InterruptedException {
        for (Path request : files.requests()) {
            boolean granted =
                    store.decide(
                                    device.name(),
                                    volume ->
                                            DrbdTransitions.writeAlone(
                                                    volume, self, System.currentTimeMillis()))
                            .isPresent();
            LOG.info(
                    "{}: {}",
                    device.name(),
                    granted
                            ? "the peer is recorded as outdated, so this node may write alone"
                            : "this node must not write without its peer");
            files.answer(request, granted);
        }
    }

    /** Notifies the copy that the cluster's state has changed. Does not block. */
    void wake() {
        reporting.wake();
    }

    private synchronized void follow() throws IOException, InterruptedException {
        if (deviceChanged.get()
                || SystemClock.nowMs() - examinedMs
                        >= (isAtRest() ? REST_INTERVAL_MS : REPORT_INTERVAL_MS)) {
            report();
        } else {
            publishScore(last);
        }
        reconnect();
    }

    /** Returns whether the committed report will stay true until DRBD signals a change. */
    private boolean isAtRest() throws IOException {
        Optional<DrbdVolume> volume = store.find(device.name()).map(store::current);
        CopyReport committed = volume.map(each -> each.reports().get(self)).orElse(null);
        return events.isFollowing()
                && committed != null
                && committed.hasSameCondition(describe(last, CopyReport.Progress.NONE))
                && !last.isSyncing()
                && !(last.isInSync() && volume.flatMap(DrbdVolume::outdated).isPresent());
    }

    private CopyReport describe(DeviceState state, CopyReport.Progress progress)
            throws IOException {
        return new CopyReport(
                store.node().state().sessionId(self),
                state,
                files.isSplit(),
                progress,
                DrbdDiagnosis.findings(files.check()));
    }

    /** Examines the device now, and commits the report and the promotion score. */
    synchronized void report() throws IOException, InterruptedException {
        examinedMs = SystemClock.nowMs();
        deviceChanged.set(false);
        if (files.isStarted()) {
            events.follow();
        }
        // The state is read first, so that no decision is newer than what is observed.
        ClusterState base = store.node().state();
        Optional<DrbdVolume> known = DrbdStore.TYPE.read(base, device.name());
        last = files.isStarted() ? device.state() : DeviceState.DOWN;
        if (last.isConnected()) {
            files.clearSplit();
        }
        CopyReport report = describe(last, resync.observe(last, SystemClock.nowMs()));
        if (known.isPresent()) {
            DrbdVolume before = known.get();
            DrbdVolume after =
                    DrbdTransitions.observe(before, self, report, System.currentTimeMillis());
            if (isWorthCommitting(before, after, report)) {
                if (store.value(device.name()).compareAndSet(base, after)) {
                    committedMs = SystemClock.nowMs();
                } else {
                    deviceChanged.set(true); // the commit that came first wakes the thread
                }
            }
        }
        publishScore(last);
    }

    private boolean isWorthCommitting(DrbdVolume before, DrbdVolume after, CopyReport report) {
        CopyReport old = before.reports().get(self);
        return old == null
                || !old.hasSameCondition(report)
                || !before.outdated().equals(after.outdated())
                || (report.device().isSyncing()
                        && !old.equals(report)
                        && SystemClock.nowMs() - committedMs >= STATISTICS_INTERVAL_MS);
    }

    /** Sets the promotion score, and the reason that {@code aplomb explain} shows for a ban. */
    private void publishScore(DeviceState state) throws IOException, InterruptedException {
        Optional<DrbdVolume> volume = store.find(device.name());
        if (volume.isPresent()) {
            OptionalInt score = DrbdTransitions.score(volume.get(), self, state);
            String banned = state.role() == DeviceState.Role.DOWN ? "" : "-INFINITY";
            store.setAttribute(
                    "master-" + device.name(),
                    score.isPresent() ? Integer.toString(score.getAsInt()) : banned);
            store.setAttribute(
                    "promotion-note-" + device.name(),
                    volume.get()
                            .outdated()
                            .filter(each -> each.node().equals(self) && !banned.isEmpty())
                            .map(each -> "its copy is outdated since " + each.since())
                            .orElse(""));
        }
    }

    /**
     * Connects the device again if it has stayed disconnected. DRBD stops connecting after a split
     * brain, or after it has met a former primary.
     */
    private void reconnect() throws IOException, InterruptedException {
        if (last.role() == DeviceState.Role.DOWN || last.link() != DeviceState.Link.STANDALONE) {
            connectingMs = SystemClock.nowMs();
        } else if (SystemClock.nowMs() - connectingMs >= RECONNECT_AFTER_MS
                && !new VolumeResources(store.node().state()).restingNodes().contains(self)) {
            connectingMs = SystemClock.nowMs();
            device.connectIfStandalone();
        }
    }

    /** Ends the threads, and leaves the device as it is. */
    @Override
    public void close() {
        fencing.stop();
        reporting.stop();
        events.close();
    }
}
