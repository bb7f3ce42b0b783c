package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.ProcessLimits;
import io.aplomb.base.config.InvalidLineException;
import org.jspecify.annotations.Nullable;

/** Mutable {@code global} settings for the limits and privileges of the process. */
final class LimitsDraft {
    private int descriptors;
    private int ceiling;
    private @Nullable Boolean strict;
    private boolean dumpable;
    private boolean allowsSetuid;

    static void register(Registry<GlobalDraft> registry) {
        registry.on("ulimit-n", (line, global) -> global.limits.descriptors = count(line));
        registry.on("fd-hard-limit", (line, global) -> global.limits.ceiling = count(line));
        registry.onInvertible(
                "strict-limits", (line, global) -> global.limits.strict = !line.isModified());
        registry.onInvertible(
                "set-dumpable", (line, global) -> global.limits.dumpable = !line.isModified());
        registry.onInvertible(
                "insecure-setuid-wanted",
                (line, global) -> global.limits.allowsSetuid = !line.isModified());
    }

    private static int count(Line line) throws InvalidLineException {
        return line.integer("a number of descriptors", 0, Integer.MAX_VALUE);
    }

    ProcessLimits build() {
        return new ProcessLimits(descriptors, ceiling, strict, dumpable, allowsSetuid);
    }
}
