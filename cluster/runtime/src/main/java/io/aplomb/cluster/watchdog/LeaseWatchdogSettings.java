package io.aplomb.cluster.watchdog;

import io.aplomb.base.Check;
import io.aplomb.cluster.model.SafetySettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Immutable settings of the lease watchdog.
 *
 * @param gracefulStopMs the time after the deadline that resources have for a graceful stop; after
 *     that their processes are killed, because other nodes will start them
 * @param stopMarginMs the time after the deadline by which all resources must be stopped; after
 *     that the machine is reset if {@code selfFence} is not empty
 * @param selfFence the methods of resetting this machine, tried in order until one works; empty to
 *     never reset it
 * @param hardwareWatchdog the hardware watchdog, which resets the machine if the process cannot;
 *     empty for none
 */
public record LeaseWatchdogSettings(
        long gracefulStopMs,
        long stopMarginMs,
        List<SelfFence> selfFence,
        Optional<HardwareWatchdogSettings> hardwareWatchdog) {

    /** Stops resources but never resets the machine. Twenty seconds is enough for most agents. */
    public static final LeaseWatchdogSettings DEFAULT =
            new LeaseWatchdogSettings(20_000, List.of(), Optional.empty());

    /** The part of the lease margin that is reserved for killing processes. */
    private static final long KILL_MS = 500;

    private static final long SHORT_MARGIN_MS = 2 * KILL_MS;

    public LeaseWatchdogSettings {
        Check.argument(gracefulStopMs >= 0, "gracefulStopMs");
        Check.argument(stopMarginMs > 0, "stopMarginMs");
        selfFence = List.copyOf(selfFence);
    }

    /** Creates settings that allow no time for a graceful stop. */
    public LeaseWatchdogSettings(
            long stopMarginMs,
            List<SelfFence> selfFence,
            Optional<HardwareWatchdogSettings> hardwareWatchdog) {
        this(0, stopMarginMs, selfFence, hardwareWatchdog);
    }

    /** Returns the settings that the cluster properties select. */
    public static LeaseWatchdogSettings of(SafetySettings of) {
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

    /**
     * Settings of the hardware watchdog.
     *
     * @param device the device, such as {@code /dev/watchdog0}
     * @param timeoutS the number of seconds without a keepalive after which it resets the machine
     */
    public record HardwareWatchdogSettings(Path device, int timeoutS) {
        public HardwareWatchdogSettings {
            Check.argument(timeoutS > 0, "timeoutS");
        }
    }

    /** A method of resetting this machine. */
    public sealed interface SelfFence {

        /**
         * Runs a program, such as {@code reboot -f} or {@code systemctl --force --force reboot}.
         */
        record Program(List<String> arguments) implements SelfFence {
            public Program {
                Check.argument(!arguments.isEmpty(), "the command must not be empty");
                arguments = List.copyOf(arguments);
            }

            @Override
            public String toString() {
                return String.join(" ", arguments);
            }
        }

        /**
         * Triggers a magic SysRq key, which needs neither disk nor free memory and does not flush
         * buffers.
         *
         * @param key {@code b} to reset or {@code o} to power off
         */
        record SysRq(char key) implements SelfFence {
            @Override
            public String toString() {
                return "sysrq " + key;
            }
        }
    }
}
