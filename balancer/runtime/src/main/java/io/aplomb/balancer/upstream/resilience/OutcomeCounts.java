package io.aplomb.balancer.upstream.resilience;

import io.aplomb.api.platform.ProxyStatus.Outcomes;
import java.util.concurrent.atomic.LongAdder;

/** The counters behind {@link Outcomes}, which outlive reloads. Thread-safe. */
public record OutcomeCounts(LongAdder succeeded, LongAdder failed, LongAdder hanging) {
    /** Creates counters that are 0. */
    public OutcomeCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder());
    }

    /** Returns the current values. */
    public Outcomes read() {
        return new Outcomes(succeeded.sum(), failed.sum(), hanging.sum());
    }
}
