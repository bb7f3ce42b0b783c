package io.aplomb.host.control;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.host.process.ProgramVersion;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Collects and briefly caches this machine's status: its system metrics and the reports of its
 * processes. Thread-safe.
 */
public final class LocalStatusCache {

    /** Cache lifetime; viewers poll once a second. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String name;
    private final ControlSocketDirectory sockets;
    private @Nullable MachineStatus last;
    private long lastNs;

    /**
     * @param name the machine's name
     * @param environment locates its processes
     */
    public LocalStatusCache(String name, Map<String, String> environment) {
        this.name = name;
        this.sockets = new ControlSocketDirectory(environment);
    }

    /** Returns the status, which is at most half a second old. */
    public synchronized MachineStatus status() throws IOException {
        MachineStatus known = last;
        if (known != null && System.nanoTime() - lastNs < FRESH_NS) {
            return known;
        }
        MachineStatus fresh =
                of(
                        name,
                        ProgramVersion.number(),
                        Runtime.getRuntime().availableProcessors(),
                        SystemMetrics.read(),
                        sockets.statuses(),
                        sockets.dead());
        last = fresh;
        lastNs = System.nanoTime();
        return fresh;
    }

    /** Discards the cached status after a change. */
    public synchronized void invalidate() {
        last = null;
    }

    static MachineStatus of(
            String name,
            String version,
            int processors,
            SystemMetrics metrics,
            List<ProcessStatusReport> processes,
            List<String> dead) {
        return new MachineStatus(
                name,
                true,
                version,
                processors,
                metrics.load(),
                metrics.memoryBytes(),
                metrics.memoryFreeBytes(),
                processes.stream().flatMap(each -> each.proxies().stream()).toList(),
                processes.stream().flatMap(each -> each.virtualIps().stream()).toList(),
                processes.stream().flatMap(each -> each.monitors().stream()).toList(),
                dead,
                List.of());
    }
}
