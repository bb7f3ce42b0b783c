package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.LoopTuning;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import java.util.Locale;

/** Mutable event loop settings of a configuration being parsed (manual 3.2). */
final class LoopDraft {
    private static final int MAX_NICE = 1_024;
    private static final int MAX_EVENTS = 1_000_000;

    private boolean busyPolling;
    private int maxPollEvents;
    private int depth;
    private boolean lowLatency;
    private boolean prioritized;
    private boolean shared = LoopTuning.DEFAULT.poolShared();
    private LoopTuning.Profiling profiling = LoopTuning.DEFAULT.profiling();
    private int lowPercent = LoopTuning.DEFAULT.poolLowPercent();
    private int highPercent = LoopTuning.DEFAULT.poolHighPercent();

    static void register(Registry<GlobalDraft> registry) {
        registry.onInvertible(
                "busy-polling",
                (line, global) -> global.kernel.loops.busyPolling = !line.isModified());
        registry.on(
                "tune.listener.multi-queue",
                (line, global) -> global.kernel.multiQueue = isOn(line));
        on(registry, "tune.maxpollevents", (line, loops) -> loops.maxPollEvents = events(line));
        on(registry, "tune.runqueue-depth", (line, loops) -> loops.depth = events(line));
        on(registry, "tune.sched.low-latency", (line, loops) -> loops.lowLatency = isOn(line));
        on(registry, "tune.idle-pool.shared", (line, loops) -> loops.shared = isOn(line));
        on(registry, "tune.pool-low-fd-ratio", (line, loops) -> loops.lowPercent = percent(line));
        on(registry, "tune.pool-high-fd-ratio", (line, loops) -> loops.highPercent = percent(line));
        on(
                registry,
                "profiling.tasks",
                (line, loops) -> {
                    String mode = line.oneOf("mode", List.of("on", "auto", "off"));
                    loops.profiling = LoopTuning.Profiling.valueOf(mode.toUpperCase(Locale.ROOT));
                });
    }

    private static void on(
            Registry<GlobalDraft> registry, String keyword, Handler<LoopDraft> handler) {
        registry.on(keyword, (line, global) -> handler.read(line, global.kernel.loops));
    }

    private static boolean isOn(Line line) throws InvalidLineException {
        return line.oneOf("state", List.of("on", "off")).equals("on");
    }

    private static int events(Line line) throws InvalidLineException {
        return line.integer("a number of events", 0, MAX_EVENTS);
    }

    private static int percent(Line line) throws InvalidLineException {
        return line.integer("a percentage", 0, 100);
    }

    /** Parses the value of {@code nice} or {@code set-nice} and enables event prioritization. */
    int nice(Line line) throws InvalidLineException {
        prioritized = true;
        return Math.clamp(line.signed("a number from -1024 to 1024"), -MAX_NICE, MAX_NICE);
    }

    LoopTuning build() {
        return new LoopTuning(
                busyPolling,
                maxPollEvents,
                depth,
                lowLatency,
                prioritized,
                profiling,
                lowPercent,
                highPercent,
                shared);
    }
}
