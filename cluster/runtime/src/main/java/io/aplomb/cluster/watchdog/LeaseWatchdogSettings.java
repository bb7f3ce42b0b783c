package io.aplomb.cluster.watchdog;

import io.aplomb.base.Check;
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
