package io.aplomb.balancer.service;

import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.model.ProcessLimits;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Severity;
import io.aplomb.linux.ResourceLimit;
import io.aplomb.linux.SystemCallException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Applies the resource limits that the {@code global} section requires. */
final class KernelLimits {
    private KernelLimits() {}

    /**
     * Sets the limits and returns a notice for each failure; one that prevents startup is an alert.
     */
    static List<Notice> apply(GlobalSettings global) {
        ProcessLimits limits = global.process().limits();
        List<Notice> notices = new ArrayList<>();
        long hard = ResourceLimit.DESCRIPTORS.hard();
        long wanted = limits.wanted(hard, global.maxConn());
        if (!raise(ResourceLimit.DESCRIPTORS, wanted)) {
            // A generous maxconn that may never be reached is no reason to keep a site down.
            boolean strict = Objects.requireNonNullElse(limits.strict(), limits.descriptors() > 0);
            notices.add(
                    new Notice(
                            strict ? Severity.ALERT : Severity.WARNING,
                            "Cannot raise FD limit to %d, limit is %d.".formatted(wanted, hard)));
        }
        if (limits.dumpable()) {
            for (ResourceLimit each : List.of(ResourceLimit.FILE_BYTES, ResourceLimit.CORE_BYTES)) {
                if (!raise(each, ResourceLimit.UNLIMITED)) {
                    notices.add(
                            new Notice(
                                    Severity.WARNING,
                                    "set-dumpable: a hard limit cuts core dumps at %d bytes."
                                            .formatted(each.hard())));
                }
            }
        }
        return notices;
    }

    /** Sets the limit on open files as far as the kernel allows. */
    static void setDescriptorLimit(long wanted) {
        raise(ResourceLimit.DESCRIPTORS, wanted);
    }

    /** Sets a limit, falling back to the hard limit. Returns false in that case. */
    private static boolean raise(ResourceLimit limit, long wanted) {
        try {
            limit.set(wanted);
            return true;
        } catch (SystemCallException refused) {
            if (wanted != limit.hard()) {
                raise(limit, limit.hard());
            }
            return false;
        }
    }
}
