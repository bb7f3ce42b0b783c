package io.aplomb.balancer.routing.rules;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts and tells of regular expressions that reached their match limit. Such a search is no
 * match, so a rule may have let pass what it was to deny. Any thread.
 */
public final class AbandonedSearches {
    private static final Logger LOG = LoggerFactory.getLogger(AbandonedSearches.class);

    /** Clients cause these warnings, and must not fill a disk with them. */
    private static final long PAUSE_MS = 10_000;

    private final LongSupplier nowMs;
    private final Consumer<String> syslog;
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong silentUntilMs = new AtomicLong(Long.MIN_VALUE);

    /**
     * @param nowMs a monotonic clock
     */
    public AbandonedSearches(LongSupplier nowMs, Consumer<String> syslog) {
        this.nowMs = nowMs;
        this.syslog = syslog;
    }

    /** A search for that expression was given up. */
    public void note(String regex) {
        long count = total.incrementAndGet();
        long now = nowMs.getAsLong();
        long until = silentUntilMs.get();
        if (now >= until && silentUntilMs.compareAndSet(until, now + PAUSE_MS)) {
            String line =
                    "Regex '%s' reached its match limit and counts as no match (%d in all)."
                            .formatted(regex, count);
            LOG.warn("{}", line);
            syslog.accept(line);
        }
    }

    /** Since the start. */
    public long total() {
        return total.get();
    }
}
