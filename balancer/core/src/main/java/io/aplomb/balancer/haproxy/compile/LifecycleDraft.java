package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Lifecycle;
import io.aplomb.balancer.model.Program;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Mutable state of {@code master-worker}, {@code grace}, {@code close-spread-time} and the {@code
 * program} sections.
 */
final class LifecycleDraft {
    final Map<String, Program> programs = new LinkedHashMap<>();
    private boolean masterWorker;
    private boolean outlivesFailures;
    private long graceMs;
    private long closeSpreadMs;
    private int maxReloads = -1;

    static void register(Registry<GlobalDraft> registry) {
        registry.on(
                "master-worker",
                (line, global) -> {
                    global.lifecycle.masterWorker = true;
                    global.lifecycle.outlivesFailures = line.takeIf("no-exit-on-failure");
                });
        registry.on(
                "mworker-max-reloads",
                (line, global) ->
                        global.lifecycle.maxReloads =
                                line.integer("a number of reloads", 0, Integer.MAX_VALUE));
        registry.on("grace", (line, global) -> global.lifecycle.graceMs = line.timeMs("a time"));
        registry.on(
                "close-spread-time",
                (line, global) ->
                        global.lifecycle.closeSpreadMs =
                                line.takeIf("infinite")
                                        ? Lifecycle.NEVER
                                        : line.timeMs("a time, or infinite"));
    }

    Lifecycle build() {
        return new Lifecycle(
                masterWorker,
                outlivesFailures,
                List.copyOf(programs.values()),
                graceMs,
                closeSpreadMs,
                maxReloads);
    }
}
