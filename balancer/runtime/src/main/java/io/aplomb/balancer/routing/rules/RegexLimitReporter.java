package io.aplomb.balancer.routing.rules;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counter and logger of regular expressions that reached their match limit. Such a search counts as
 * no match, so a rule may have allowed a request that it should have denied. Thread-safe.
 */
public final class RegexLimitReporter {
    private static final Logger LOG = LoggerFactory.getLogger(RegexLimitReporter.class);

    /**
     * Minimum interval between warnings, because clients trigger them and must not be able to fill
     * a disk.
     */
    private static final long LOG_INTERVAL_MS = 10_000;

    private final LongSupplier nowMs;
    private final Consumer<String> syslog;
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong silentUntilMs = new AtomicLong(Long.MIN_VALUE);

    /**
     * Creates the counter.
     *
     * @param nowMs a monotonic clock
     */
    public RegexLimitReporter(LongSupplier nowMs, Consumer<String> syslog) {
        this.nowMs = nowMs;
        this.syslog = syslog;
    }

    /** Records that a search with this expression was aborted. */
    public void record(String regex) {
        long count = total.incrementAndGet();
        long now = nowMs.getAsLong();
        long until = silentUntilMs.get();
        if (now >= until && silentUntilMs.compareAndSet(until, now + LOG_INTERVAL_MS)) {
            String line =
                    "Regex '%s' reached its match limit and did not match (%d in all)."
                            .formatted(regex, count);
            LOG.warn("{}", line);
            syslog.accept(line);
        }
    }

    /** Returns the number of aborted searches since startup. */
    public long total() {
        return total.get();
    }
}
