package io.aplomb.cluster.node;

import io.aplomb.cluster.heartbeat.LinkSettings;
import io.aplomb.cluster.heartbeat.Links;
import io.aplomb.cluster.model.SafetySettings;
import io.aplomb.cluster.watchdog.Guard;
import io.aplomb.cluster.watchdog.GuardSettings;
import io.aplomb.cluster.watchdog.GuardSettings.SelfFence;
import io.aplomb.cluster.watchdog.GuardSettings.WatchdogSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Applies the cluster's safety properties to the lease watchdog and the links of a running node. Thread-safe. <p>Nodes learn of a change at different times, and a node that already uses a longer heartbeat interval must not time out on one that still uses a shorter timeout. A change therefore takes two steps: first the shorter of the two intervals and the longer of the two timeouts, then the new values once the other nodes have had time to learn of them. A node that learns too late is considered lost, which moves its resources but does not affect safety. */
final class Tuning {
    /** Time allowed for a change to reach all healthy nodes. */
    private static final long KNOWN_NS = 3_000_000_000L;

    private static final long KILL_MS = 500;
    private static final long SHORT_MARGIN_MS = 2 * KILL_MS;

    private final ReentrantLock lock = new ReentrantLock();
    private final LinkSettings usual;
    private final Links links;
    private final Guard guard;
    private SafetySettings settings = SafetySettings.DEFAULT;
    private LinkSettings now;
    private boolean settled = true;
    private long sinceNs;

    /** Creates an instance. @param usual the settings with which the links were started */
    Tuning(LinkSettings usual, Links links, Guard guard) {
        this.usual = usual;
        this.links = links;
        this.guard = guard;
        this.now = usual;
    }

    /** Applies the settings if they have changed. */
    void become(SafetySettings next) {
        lock.lock();
        try {
            if (next.equals(settings)) {
                return;
            }
            settings = next;
            guard.configure(guardSettings(next));
            LinkSettings wanted = wanted();
            Duration beat = shorter(now.beat(), wanted.beat());
            Duration silence = longer(now.silence(), wanted.silence());
            apply(usual.withBeat(beat, silence));
            settled = now.equals(wanted);
            sinceNs = System.nanoTime();
        } finally {
            lock.unlock();
        }
    }

    /** Completes the second step of a change when it is due. Call this periodically. */
    void look() {
        lock.lock();
        try {
            if (!settled && System.nanoTime() - sinceNs > KNOWN_NS) {
                apply(wanted());
                settled = true;
            }
        } finally {
            lock.unlock();
        }
    }

    private void apply(LinkSettings next) {
        if (!next.equals(now)) {
            now = next;
            links.become(next);
        }
    }

    private LinkSettings wanted() {
        boolean standard =
                settings.beatMs() == SafetySettings.DEFAULT.beatMs()
                        && settings.silenceMs() == SafetySettings.DEFAULT.silenceMs();
        return standard
                ? usual
                : usual.withBeat(
                        Duration.ofMillis(settings.beatMs()),
                        Duration.ofMillis(settings.silenceMs()));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    static GuardSettings guardSettings(SafetySettings of) {
        Optional<WatchdogSettings> watchdog =
                of.watchdogDevice().isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                new WatchdogSettings(Path.of(of.watchdogDevice()), of.watchdogS()));
        return new GuardSettings(
                orderMs(of.marginMs()), of.stopMarginMs(), ways(of.selfFencing()), watchdog);
    }

    /** Returns the time for a graceful stop: the margin that other nodes wait, minus the time needed for killing. Returns 0 if the margin is too short to try. */
    private static long orderMs(long marginMs) {
        return marginMs < SHORT_MARGIN_MS ? 0 : marginMs - KILL_MS;
    }

    /** Returns the self-fencing methods. SysRq comes first because it needs neither disk nor memory; the others are for kernels without it. */
    private static List<SelfFence> ways(SafetySettings.SelfFencing what) {
        return switch (what) {
            case NONE -> List.of();
            case RESET ->
                    List.of(
                            new SelfFence.MagicKey('b'),
                            new SelfFence.Program(systemd("reboot")),
                            new SelfFence.Program(List.of("reboot", "-f")));
            case OFF ->
                    List.of(
                            new SelfFence.MagicKey('o'),
                            new SelfFence.Program(systemd("poweroff")),
                            new SelfFence.Program(List.of("poweroff", "-f")));
        };
    }

    private static List<String> systemd(String verb) {
        return List.of("systemctl", "--force", "--force", verb);
    }
}
