package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.HardwareWatchdogSettings;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.Watchdog;
import java.io.Closeable;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Feeds the hardware watchdog four times per timeout period. Not thread-safe. */
final class HardwareWatchdogFeeder implements Closeable {

    private static final int FEEDS_PER_TIMEOUT = 4;

    private @Nullable Watchdog watchdog;
    private long intervalNs;
    private long nextNs = Long.MAX_VALUE;

    /** Returns whether a device is open. */
    boolean isOpen() {
        return watchdog != null;
    }

    /**
     * Opens the device, which starts its timer, after disarming any previous one. Returns an error
     * or warning message, if there is one.
     */
    Optional<String> open(HardwareWatchdogSettings settings, long nowNs) {
        disarm();
        close();
        try {
            Watchdog opened = Watchdog.open(settings.device().toString(), settings.timeoutS());
            watchdog = opened;
            int timeoutS = opened.timeoutS().orElse(settings.timeoutS());
            intervalNs = TimeUnit.SECONDS.toNanos(timeoutS) / FEEDS_PER_TIMEOUT;
            nextNs = nowNs;
            return timeoutS == settings.timeoutS()
                    ? Optional.empty()
                    : Optional.of(
                            "the hardware watchdog's timeout is %d s instead of the requested %d s"
                                    .formatted(timeoutS, settings.timeoutS()));
        } catch (SystemCallException refused) {
            return Optional.of("cannot open the hardware watchdog: " + refused.getMessage());
        }
    }

    /** Returns when the next keepalive is due. */
    long nextNs() {
        return nextNs;
    }

    /**
     * Sends a keepalive if one is due.
     *
     * @param allowed whether feeding is allowed; if not, the timer keeps running
     */
    Optional<String> feed(boolean allowed, long nowNs) {
        if (watchdog == null || nowNs < nextNs) {
            return Optional.empty();
        }
        nextNs = nowNs + intervalNs;
        try {
            if (allowed) {
                watchdog.feed();
            }
            return Optional.empty();
        } catch (SystemCallException refused) {
            return Optional.of("cannot feed the hardware watchdog: " + refused.getMessage());
        }
    }

    /** Stops the timer, if the driver allows that. */
    void disarm() {
        if (watchdog != null) {
            try {
                watchdog.disarm();
            } catch (SystemCallException refused) {
                // The timer keeps running and resets the machine, which is the safe outcome.
                return;
            }
        }
    }

    /** Closes the device. The timer keeps running unless it was disarmed. */
    @Override
    public void close() {
        if (watchdog != null) {
            watchdog.close();
            watchdog = null;
            nextNs = Long.MAX_VALUE;
        }
    }
}
