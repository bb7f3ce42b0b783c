package io.aplomb.cluster.node;

import io.aplomb.cluster.heartbeat.LinkSettings;
import io.aplomb.cluster.heartbeat.Links;
import io.aplomb.cluster.model.SafetySettings;
import io.aplomb.cluster.watchdog.LeaseWatchdog;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.HardwareWatchdogSettings;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Applies the cluster's safety properties to the lease watchdog and the links of a running node.
 * Thread-safe.
 *
 * <p>Nodes learn of a change at different times, and a node that already uses a longer heartbeat
 * interval must not time out on one that still uses a shorter timeout. A change therefore takes two
 * steps: first the shorter of the two intervals and the longer of the two timeouts, then the new
 * values once the other nodes have had time to learn of them. A node that learns too late is
 * considered lost, which moves its resources but does not affect safety.
 */
final class SafetyTuning {
    /** Time allowed for a change to reach all healthy nodes. */
    private static final long PROPAGATION_NS = 3_000_000_000L;

    private static final long KILL_MS = 500;
    private static final long SHORT_MARGIN_MS = 2 * KILL_MS;

    private final ReentrantLock lock = new ReentrantLock();
    private final LinkSettings initial;
    private final Links links;
    private final LeaseWatchdog leaseWatchdog;
    private SafetySettings settings = SafetySettings.DEFAULT;
    private LinkSettings current;
    private boolean settled = true;
    private long sinceNs;

    /**
     * Creates an instance.
     *
     * @param initial the settings with which the links were started
     */
    SafetyTuning(LinkSettings initial, Links links, LeaseWatchdog leaseWatchdog) {
        this.initial = initial;
        this.links = links;
        this.leaseWatchdog = leaseWatchdog;
        this.current = initial;
    }

    /** Applies the settings if they have changed. */
    void update(SafetySettings next) {
        lock.lock();
        try {
            if (next.equals(settings)) {
                return;
            }
            settings = next;
            leaseWatchdog.configure(watchdogSettings(next));
            LinkSettings wanted = wanted();
            Duration heartbeat = shorter(current.heartbeatInterval(), wanted.heartbeatInterval());
            Duration silence = longer(current.silenceTimeout(), wanted.silenceTimeout());
            apply(initial.withHeartbeat(heartbeat, silence));
            settled = current.equals(wanted);
            sinceNs = System.nanoTime();
        } finally {
            lock.unlock();
        }
    }

    /** Completes the second step of a change when it is due. Call this periodically. */
    void poll() {
        lock.lock();
        try {
            if (!settled && System.nanoTime() - sinceNs > PROPAGATION_NS) {
                apply(wanted());
                settled = true;
            }
        } finally {
            lock.unlock();
        }
    }

    private void apply(LinkSettings next) {
        if (!next.equals(current)) {
            current = next;
            links.update(next);
        }
    }

    private LinkSettings wanted() {
        boolean standard =
                settings.heartbeatMs() == SafetySettings.DEFAULT.heartbeatMs()
                        && settings.silenceMs() == SafetySettings.DEFAULT.silenceMs();
        return standard
                ? initial
                : initial.withHeartbeat(
                        Duration.ofMillis(settings.heartbeatMs()),
                        Duration.ofMillis(settings.silenceMs()));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    static LeaseWatchdogSettings watchdogSettings(SafetySettings of) {
        Optional<HardwareWatchdogSettings> watchdog =
                of.watchdogDevice().isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                new HardwareWatchdogSettings(
                                        Path.of(of.watchdogDevice()), of.watchdogS()));
        return new LeaseWatchdogSettings(
                gracefulStopMs(of.marginMs()),
                of.stopMarginMs(),
                selfFenceMethods(of.selfFencing()),
                watchdog);
    }

    /**
     * Returns the time for a graceful stop: the margin that other nodes wait, minus the time needed
     * for killing. Returns 0 if the margin is too short to try.
     */
    private static long gracefulStopMs(long marginMs) {
        return marginMs < SHORT_MARGIN_MS ? 0 : marginMs - KILL_MS;
    }

    /**
     * Returns the self-fencing methods. SysRq comes first because it needs neither disk nor memory;
     * the others are for kernels without it.
     */
    private static List<SelfFence> selfFenceMethods(SafetySettings.SelfFencing mode) {
        return switch (mode) {
            case NONE -> List.of();
            case RESET ->
                    List.of(
                            new SelfFence.SysRq('b'),
                            new SelfFence.Program(systemd("reboot")),
                            new SelfFence.Program(List.of("reboot", "-f")));
            case OFF ->
                    List.of(
                            new SelfFence.SysRq('o'),
                            new SelfFence.Program(systemd("poweroff")),
                            new SelfFence.Program(List.of("poweroff", "-f")));
        };
    }

    private static List<String> systemd(String verb) {
        return List.of("systemctl", "--force", "--force", verb);
    }
}
