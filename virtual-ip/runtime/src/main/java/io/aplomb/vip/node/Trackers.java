package io.aplomb.vip.node;

import io.aplomb.linux.SystemCallException;
import io.aplomb.vip.model.TrackFile;
import io.aplomb.vip.model.TrackProcess;
import io.aplomb.vip.model.TrackScript;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.vrrp.track.TrackStatus;
import io.aplomb.vip.vrrp.track.TrackedItem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Trackers for a configuration's scripts, files and processes and for the local proxy, each with
 * its own thread. As in keepalived, items are checked even if no instance references them.
 */
final class Trackers implements Closeable {

    private final List<Thread> checks = new ArrayList<>();
    private final @Nullable TrackFileWatcher files;
    private final @Nullable TrackProcessWatcher processes;

    /**
     * Creates the trackers without starting them.
     *
     * @param proxy the runtime socket of the local proxy, if it is tracked
     * @param known the statuses before a reload, keyed by {@link RouterConfigs#itemName}
     * @param listener notified of each change, with the {@link RouterConfigs#itemName}, on any
     *     thread
     */
    Trackers(
            VrrpConfig config,
            ScriptRunner runner,
            Optional<Path> proxy,
            Map<String, TrackStatus> known,
            BiConsumer<String, TrackStatus> listener)
            throws SystemCallException {
        for (TrackScript script : config.scripts()) {
            String item = RouterConfigs.itemName(TrackedItem.Kind.SCRIPT, script.name());
            CheckScript check =
                    new CheckScript(
                            script,
                            runner,
                            known.getOrDefault(item, TrackStatus.UNKNOWN),
                            status -> listener.accept(item, status));
            checks.add(Thread.ofVirtual().name("check-" + script.name()).unstarted(check));
        }
        proxy.ifPresent(socket -> checks.add(proxyWatch(socket, known, listener)));
        List<TrackFile> trackFiles = config.trackFiles();
        files =
                trackFiles.isEmpty()
                        ? null
                        : new TrackFileWatcher(trackFiles, named(TrackedItem.Kind.FILE, listener));
        List<TrackProcess> trackProcesses = config.trackProcesses();
        processes =
                trackProcesses.isEmpty()
                        ? null
                        : TrackProcessWatcher.open(
                                trackProcesses, named(TrackedItem.Kind.PROCESS, listener));
    }

    private static Thread proxyWatch(
            Path socket, Map<String, TrackStatus> known, BiConsumer<String, TrackStatus> listener) {
        ProxyHealthPoller watch =
                new ProxyHealthPoller(
                        new ProxyHealthQuery(socket),
                        known.getOrDefault(RouterConfigs.PROXY, TrackStatus.UNKNOWN),
                        status -> listener.accept(RouterConfigs.PROXY, status));
        // Use a platform thread, because waiting in a selector would occupy a virtual thread's
        // carrier.
        return Thread.ofPlatform().daemon().name("watch-proxy").unstarted(watch);
    }

    private static BiConsumer<String, TrackStatus> named(
            TrackedItem.Kind kind, BiConsumer<String, TrackStatus> listener) {
        return (name, status) -> listener.accept(RouterConfigs.itemName(kind, name), status);
    }

    /**
     * Reports the initial status of files and processes on the calling thread, and starts all
     * trackers.
     *
     * @param first true at startup, false after a reload
     */
    void start(boolean first) throws IOException {
        if (files != null) {
            files.start(first);
        }
        if (processes != null) {
            processes.start();
        }
        checks.forEach(Thread::start);
    }

    /** Stops all trackers. A change in progress may still be reported. */
    @Override
    public void close() {
        checks.forEach(Thread::interrupt);
        if (files != null) {
            files.close();
        }
        if (processes != null) {
            processes.close();
        }
    }
}
