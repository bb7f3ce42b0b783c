package io.aplomb.vip.node;

import io.aplomb.linux.Poller;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.ProcessEvent;
import io.aplomb.vip.model.TrackProcess;
import io.aplomb.vip.vrrp.track.ProcessQuorum;
import io.aplomb.vip.vrrp.track.TrackStatus;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watcher for the processes of all {@code vrrp_track_process} blocks, with its own thread. It uses
 * kernel events if available ({@link ConnectorProcessSource}) and otherwise scans /proc ({@link
 * ScanningProcessSource}), and logs which method it uses.
 */
final class TrackProcessWatcher implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(TrackProcessWatcher.class);
    private static final long STOP_TIMEOUT_MS = 5_000;

    private final List<Watched> all;
    private final BiConsumer<String, TrackStatus> listener;
    private final Poller poller;
    private final ProcessSource source;
    private final Thread thread;
    private volatile boolean stopping;

    /** Tracked item with its currently matching processes. */
    private static final class Watched {
        private final String name;
        private final ProcessPattern pattern;
        private final ProcessQuorum quorum;
        private final Set<Integer> pids = new HashSet<>();

        Watched(TrackProcess wanted) {
            name = wanted.name();
            pattern = new ProcessPattern(wanted);
            quorum =
                    new ProcessQuorum(
                            wanted.quorum(),
                            wanted.quorumMax(),
                            wanted.forkDelayNs(),
                            wanted.terminateDelayNs());
        }
    }

    /**
     * Creates a watcher with the best available source.
     *
     * @param listener receives an item's name and status on each change: initially on the thread
     *     that calls {@link #start}, then on the watcher's thread
     */
    static TrackProcessWatcher open(
            List<TrackProcess> processes, BiConsumer<String, TrackStatus> listener)
            throws SystemCallException {
        ProcessSource source;
        try {
            source = ConnectorProcessSource.open();
        } catch (SystemCallException e) {
            LOG.info("the kernel does not report processes here: {}", e.getMessage());
            source = new ScanningProcessSource();
        }
        return new TrackProcessWatcher(processes, listener, source);
    }

    TrackProcessWatcher(
            List<TrackProcess> processes,
            BiConsumer<String, TrackStatus> listener,
            ProcessSource source)
            throws SystemCallException {
        this.all = processes.stream().map(Watched::new).toList();
        this.listener = listener;
        this.source = source;
        this.poller = Poller.open();
        this.thread = Thread.ofPlatform().name("vrrp-processes").daemon().unstarted(this::run);
    }

    /** Reports the initial statuses and starts watching. */
    void start() throws IOException {
        LOG.info("processes are {}", source.description());
        scanAll();
        publishChanges();
        thread.start();
    }

    private void run() {
        try {
            while (!stopping) {
                poller.await(source.descriptors(), waitNs());
                source.take().forEach(this::onEvent);
                publishChanges();
            }
        } catch (IOException failure) {
            LOG.error("processes are no longer watched: {}", failure.getMessage());
        }
    }

    private long waitNs() {
        long now = System.nanoTime();
        long wait = source.timeoutNs();
        for (Watched each : all) {
            if (each.quorum.dueNs() != Long.MAX_VALUE) {
                wait = Math.min(wait, each.quorum.dueNs() - now);
            }
        }
        return Math.max(0, wait);
    }

    private void onEvent(ProcessEvent event) {
        switch (event) {
            case ProcessEvent.Changed(int pid) -> scan(pid);
            case ProcessEvent.Exited(int pid) -> all.forEach(each -> each.pids.remove(pid));
            case ProcessEvent.Lost() -> {
                LOG.warn("process events were lost; rescanning all processes");
                scanAll();
            }
        }
    }

    private void scanAll() {
        all.forEach(each -> each.pids.clear());
        try {
            ProcessTable.pids().forEach(this::scan);
        } catch (IOException unreadable) {
            LOG.error("cannot scan processes: {}", unreadable.getMessage());
        }
    }

    private void scan(int pid) {
        Optional<RunningProcess> process = ProcessTable.find(pid);
        for (Watched each : all) {
            if (process.filter(each.pattern::matches).isPresent()) {
                each.pids.add(pid);
            } else {
                each.pids.remove(pid);
            }
        }
    }

    /** Reports status changes and updates the set of followed processes. */
    private void publishChanges() {
        long now = System.nanoTime();
        Set<Integer> followed = new HashSet<>();
        for (Watched each : all) {
            boolean changed = each.quorum.count(each.pids.size(), now);
            if (changed || each.quorum.expire(now)) {
                LOG.info(
                        "process {} is {}: {} running",
                        each.name,
                        each.quorum.status().equals(TrackStatus.UP) ? "up" : "down",
                        each.pids.size());
                listener.accept(each.name, each.quorum.status());
            }
            followed.addAll(each.pids);
        }
        source.follow(followed);
    }

    /** Stops the thread and waits for it. */
    @Override
    public void close() {
        stopping = true;
        try {
            poller.wake();
            thread.join(STOP_TIMEOUT_MS);
        } catch (SystemCallException e) {
            LOG.debug("the process watcher has already stopped: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!thread.isAlive()) {
            source.close();
            poller.close();
        }
    }
}
