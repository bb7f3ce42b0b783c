package io.aplomb.storage.mirror.node;

import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.time.Loop;
import io.aplomb.storage.mirror.Mark;
import io.aplomb.storage.mirror.Mirror;
import io.aplomb.storage.mirror.MirrorChange;
import io.aplomb.storage.mirror.MirrorPhase;
import io.aplomb.storage.mirror.Run;
import io.aplomb.storage.rsync.Changes;
import io.aplomb.storage.rsync.RsyncClient;
import io.aplomb.storage.rsync.RsyncServer;
import io.aplomb.storage.rsync.TreeListing;
import io.aplomb.storage.rsync.TreeView;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's part in a mirror. Its thread makes the directory agree with the committed state: a
 * target is read-only and may be received into, and a source is writable except in a switchover, or
 * while its site may not write. Thread-safe.
 */
final class MirrorMember {

    private static final Logger LOG = LoggerFactory.getLogger(MirrorMember.class);

    /** A hung disk must not hold up the other mirrors, or the daemon's shutdown. */
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    private static final int POLL_MS = 1000;
    private static final int REVERSING_POLL_MS = 100;

    private final MirrorStore store;
    private final MirrorFiles files;
    private final MachineStreams streams;
    private final BooleanSupplier siteMayWrite;
    private final String self;
    private final MirrorDirectory directory;
    private final WriteProtection protection;
    private final MirrorTimers timers;
    private final CatchUp catchUp = new CatchUp();

    /**
     * A source's last listing, and the one that its receiver has last named, by {@link Changes#id}.
     */
    private final Map<String, TreeListing> listings = new ConcurrentHashMap<>();

    private final Loop loop;

    private volatile @Nullable Copier copier;
    private volatile @Nullable Mark mark;
    private volatile String problem = "";
    private volatile String awaited = "";

    /** The copy for a drill, and its identifier. Guarded by this. */
    private FutureTask<Path> copy = new FutureTask<>(() -> Path.of(""));

    private String copyId = "";

    MirrorMember(
            MirrorStore store,
            MirrorFiles files,
            MachineStreams streams,
            BooleanSupplier siteMayWrite) {
        this.siteMayWrite = siteMayWrite;
        this.store = store;
        this.files = files;
        this.streams = streams;
        this.self = store.node().self();
        this.protection = files.protection(store.mirror());
        this.directory = new MirrorDirectory(protection.directory());
        this.timers = new MirrorTimers(store, this::status);
        this.loop =
                new Loop("mirror-" + store.name(), this::round, this::pauseMs).onPlatformThread();
    }

    void start() {
        loop.start();
        timers.start();
    }

    void wake() {
        loop.wake();
    }

    /** Ends the threads and rsync, and leaves the directory as it is. */
    void close() throws InterruptedException {
        timers.stop(CLOSE_LIMIT);
        boolean ended = loop.stop(CLOSE_LIMIT);
        Copier running = copier;
        if ((running != null && !running.stop(CLOSE_LIMIT)) || !ended) {
            LOG.warn("{}: {} does not respond", store.name(), directory.path());
        }
    }

    private void round() throws InterruptedException {
        try {
            reconcile(store.view());
            problem = "";
        } catch (IOException failed) {
            fail(failed);
        }
    }

    private long pauseMs() {
        return store.mirror().isReversing() ? REVERSING_POLL_MS : POLL_MS;
    }

    /** Leaves the receiving to another node, which may see the directory. */
    private void fail(IOException failed) throws InterruptedException {
        String text = Objects.requireNonNullElse(failed.getMessage(), failed.toString());
        if (!text.equals(problem) && !Thread.currentThread().isInterrupted()) {
            LOG.warn("{}: {}", store.name(), text);
            problem = text;
        }
        stopCopier();
        try {
            commit(new MirrorChange.Release(self));
        } catch (IOException unavailable) {
            LOG.debug("{}: {}", store.name(), unavailable.getMessage());
        }
    }

    private void reconcile(MirrorStore.View view) throws IOException, InterruptedException {
        Mirror mirror = view.mirror();
        Optional<Mark> found = directory.mark();
        mark = found.orElse(null);
        if (found.isEmpty()) {
            stopCopier();
            protection.disable();
        }
        Mark valid = validMark(mirror, found);
        if (mirror.source().nodes().contains(self)) {
            stopCopier();
            reconcileSource(mirror, valid);
        } else {
            awaited = "";
            listings.clear();
            reconcileTarget(view);
        }
    }

    private Mark validMark(Mirror mirror, Optional<Mark> found) throws IOException {
        if (found.isEmpty()) {
            throw new IOException(
                    "%s has no mark of the mirror: its disk is not mounted, or was replaced"
                            .formatted(directory.path()));
        }
        Optional<String> mismatch = found.get().problem(mirror, mirror.endOf(self).orElseThrow());
        if (mismatch.isPresent()) {
            throw new IOException(directory.path() + " " + mismatch.get());
        }
        return found.get();
    }

    private void reconcileSource(Mirror mirror, Mark current)
            throws IOException, InterruptedException {
        if (mirror.phase() instanceof MirrorPhase.SwitchingOver switching) {
            freeze(switching);
        } else if (!siteMayWrite.getAsBoolean()) {
            protection.enable();
        } else if (!mirror.isReversing()) {
            awaited = "";
            protection.disable();
            if (current.epoch() < mirror.epoch()) {
                directory.write(Mark.of(mirror, mirror.source()));
            }
        }
    }

    /**
     * Makes the source read-only for a switchover. The demotion comes first, so that the resources
     * that depend on the source stop in order.
     */
    private void freeze(MirrorPhase.SwitchingOver switching)
            throws IOException, InterruptedException {
        if (Files.exists(files.promoted())) {
            awaited = "the resources that use the source have not stopped";
            return;
        }
        protection.enable();
        if (!switching.frozen().contains(self)) {
            awaited = String.join("; ", Writers.of(directory.path()));
            if (awaited.isEmpty()) {
                commit(new MirrorChange.Frozen(self, switching.attempt()));
            }
        }
    }

    private void reconcileTarget(MirrorStore.View view) throws IOException, InterruptedException {
        Optional<Run> due = Run.due(view.mirror(), self, view.sessions());
        Copier running = copier;
        if (running != null && !(running.fits(due, view.sessions()) && protection.isOn())) {
            stopCopier();
        }
        protection.enable();
        if (view.mirror().phase() instanceof MirrorPhase.FailingOver) {
            commit(new MirrorChange.Release(self));
        } else if (view.receiver().isEmpty() && view.sessions().containsKey(self)) {
            RsyncClient.program(files.paths());
            requireNoWriters(view.mirror());
            commit(new MirrorChange.Claim(new Mirror.Receiver(self, view.sessions().get(self))));
        } else if (due.isPresent() && copier == null) {
            Copier fresh =
                    new Copier(
                            store,
                            due.get(),
                            new MirrorDirectory(protection.view()),
                            streams,
                            files,
                            catchUp);
            fresh.start();
            copier = fresh;
        }
    }

    /**
     * Fails if a process can still write to a rejoining directory. What a former source's processes
     * write after the first run would not be set aside.
     */
    private void requireNoWriters(Mirror mirror) throws IOException {
        List<String> writers =
                mirror.phase() instanceof MirrorPhase.Rejoining
                        ? Writers.of(directory.path())
                        : List.of();
        if (!writers.isEmpty()) {
            throw new IOException(String.join("; ", writers));
        }
    }

    private void stopCopier() throws InterruptedException {
        Copier running = copier;
        while (running != null && !running.stop(CLOSE_LIMIT)) {
            problem = directory.path() + " does not respond";
        }
        copier = null;
    }

    private void commit(MirrorChange change) throws IOException, InterruptedException {
        store.commit(change);
    }

    /** Does not touch the directory, which may hang. */
    MemberStatus status() {
        Mirror mirror = store.mirror();
        Mark known = mark;
        Copier running = copier;
        boolean isCopy =
                known != null
                        && known.copiedMs() != 0
                        && known.epoch() == mirror.epoch()
                        && mirror.target().nodes().contains(self);
        return new MemberStatus(
                known != null && isCopy
                        ? Math.max(0, System.currentTimeMillis() - known.copiedMs())
                        : -1,
                known == null ? 0 : known.verifiedMs(),
                running == null ? awaited : running.progress(),
                running == null || !problem.isEmpty() ? problem : running.problem());
    }

    /**
     * Returns whether this node has the source, but the write protection is still to be removed.
     */
    boolean isBecomingWritable() throws IOException {
        Mirror mirror = store.mirror();
        return mirror.source().nodes().contains(self) && !mirror.isReversing() && protection.isOn();
    }

    /** Implements {@link MirrorClient#verify}. */
    long verify(long afterMs) {
        long timeMs = afterMs == 0 ? System.currentTimeMillis() : afterMs;
        Copier running = copier;
        if (running != null) {
            running.verifyAfter(timeMs);
        }
        return timeMs;
    }

    /**
     * Implements {@link MirrorClient#catchUp}. Only a full run can leave out the excluded files.
     */
    boolean catchUp() {
        Mirror mirror = store.mirror();
        Copier running = copier;
        return running == null
                || !running.problem().isEmpty()
                || !(mirror.phase() instanceof MirrorPhase.Following)
                || !mirror.settings().excluded().isEmpty()
                || catchUp.request();
    }

    /** Implements {@link MirrorClient#copy}. */
    synchronized String copy(String id) throws IOException {
        if (!id.equals(copyId)) {
            copy.cancel(true);
            copyId = id;
            copy =
                    new FutureTask<>(
                            new DrillCopy(directory.path(), files.staging(), files.paths())
                                    ::create);
            Thread.ofPlatform().daemon().name("mirror-drill").start(copy);
        }
        if (copy.state() == Future.State.FAILED) {
            throw new IOException(copy.exceptionNow().getMessage(), copy.exceptionNow());
        }
        return copy.state() == Future.State.SUCCESS ? copy.resultNow().toString() : "";
    }

    /** Implements {@link MirrorClient#removeCopy}. */
    synchronized void removeCopy() throws IOException, InterruptedException {
        copy.cancel(true);
        new DrillCopy(directory.path(), files.staging(), files.paths()).remove();
    }

    /**
     * Serves a run, if this node is a source.
     *
     * @param base see {@link RsyncClient.Since#base}; empty for an ordinary run
     */
    void serve(Socket socket, boolean frozen, Optional<String> base)
            throws IOException, InterruptedException {
        Mirror mirror = store.mirror();
        String refusal = "";
        try {
            validMark(mirror, directory.mark());
            DirectoryInspection.requireOneFileSystem(directory.path());
            RsyncClient.program(files.paths());
            if (!mirror.source().nodes().contains(self)) {
                refusal = "it is not the source of epoch " + mirror.epoch();
            } else if (frozen && !protection.isOn()) {
                refusal = "the source is not read-only";
            }
        } catch (IOException unusable) {
            refusal = String.valueOf(unusable.getMessage());
        }
        new RsyncServer.Greeting(mirror.epoch(), refusal).send(socket);
        if (refusal.isEmpty()) {
            try (TreeView view = TreeView.open(directory.path(), files.staging(), files.paths())) {
                if (base.isPresent()) {
                    changesSince(view.path(), base.get()).send(socket);
                }
                RsyncServer.serve(socket, directory.path(), view, files.staging());
            }
        }
    }

    private Changes changesSince(Path root, String base) throws IOException, InterruptedException {
        TreeListing listing = TreeListing.of(root, Optional.ofNullable(listings.get(base)));
        String id = UUID.randomUUID().toString();
        listings.keySet().retainAll(Set.of(base));
        listings.put(id, listing);
        return new Changes(id, listing.digest(), listing.changes());
    }
}
