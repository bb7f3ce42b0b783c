package io.aplomb.host.control;

import io.aplomb.api.platform.MachinePart;
import io.aplomb.host.process.ProgramVersion;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * This machine's part of the picture: what it is like, and what its processes tell. Any thread;
 * whoever asks soon after another gets the same.
 */
public final class ThisMachine {

    /** People look once a second. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String name;
    private final Desks desks;
    private @Nullable MachinePart last;
    private long lastNs;

    /**
     * @param name of the machine
     * @param environment says where its processes are
     */
    public ThisMachine(String name, Map<String, String> environment) {
        this.name = name;
        this.desks = new Desks(environment);
    }

    /** As it is now, or was half a second ago. */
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

    /** Something was changed: whoever asks next is to see it. */
    public synchronized void forget() {
        last = null;
    }

    /** The processes of this machine. */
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
