package io.aplomb.host.control;

import io.aplomb.api.platform.MachinePart;
import io.aplomb.host.process.ProgramVersion;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Collects and briefly caches this machine's status: its system metrics and the reports of its processes. Thread-safe. */
public final class ThisMachine {

    /** Cache lifetime; viewers poll once a second. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String name;
    private final Desks desks;
    private @Nullable MachinePart last;
    private long lastNs;

    /** @param name the machine's name @param environment locates its processes */
    public ThisMachine(String name, Map<String, String> environment) {
        this.name = name;
        this.desks = new Desks(environment);
    }

    /** Returns the status, which is at most half a second old. */
    public synchronized MachinePart part() throws IOException {
        MachinePart known = last;
        if (known != null && System.nanoTime() - lastNs < FRESH_NS) {
            return known;
        }
        MachinePart fresh =
                of(
                        name,
                        ProgramVersion.number(),
                        Runtime.getRuntime().availableProcessors(),
                        SystemFigures.read(),
                        desks.parts(),
                        desks.dead());
        last = fresh;
        lastNs = System.nanoTime();
        return fresh;
    }

    /** Discards the cached status after a change. */
    public synchronized void forget() {
        last = null;
    }

    /** Returns the control sockets of this machine's processes. */
    public Desks desks() {
        return desks;
    }

    static MachinePart of(
            String name,
            String version,
            int processors,
            SystemFigures figures,
            List<ProcessPart> processes,
            List<String> dead) {
        return new MachinePart(
                name,
                true,
                version,
                processors,
                figures.load(),
                figures.memoryBytes(),
                figures.memoryFreeBytes(),
                processes.stream().flatMap(each -> each.proxies().stream()).toList(),
                processes.stream().flatMap(each -> each.virtualIps().stream()).toList(),
                processes.stream().flatMap(each -> each.monitors().stream()).toList(),
                dead);
    }
}
