package io.aplomb.cluster.watchdog;

import io.aplomb.base.Check;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Immutable settings of the lease watchdog. @param orderMs the time after the deadline that resources have for a graceful stop; after that their processes are killed, because other nodes will start them @param stopMarginMs the time after the deadline by which all resources must be stopped; after that the machine is reset if {@code selfFence} is not empty @param selfFence the methods of resetting this machine, tried in order until one works; empty to never reset it @param watchdog the hardware watchdog, which resets the machine if the process cannot; empty for none */
public record GuardSettings(
        long orderMs,
        long stopMarginMs,
        List<SelfFence> selfFence,
        Optional<WatchdogSettings> watchdog) {

    /** Stops resources but never resets the machine. Twenty seconds is enough for most agents. */
    public static final GuardSettings DEFAULT =
            new GuardSettings(20_000, List.of(), Optional.empty());

    public GuardSettings {
        Check.argument(orderMs >= 0, "gracefulStopMs");
        Check.argument(stopMarginMs > 0, "stopMarginMs");
        selfFence = List.copyOf(selfFence);
    }

    /** Creates settings that allow no time for a graceful stop. */
    public GuardSettings(
            long stopMarginMs, List<SelfFence> selfFence, Optional<WatchdogSettings> watchdog) {
        this(0, stopMarginMs, selfFence, watchdog);
    }

    /** Settings of the hardware watchdog. @param device the device, such as {@code /dev/watchdog0} @param timeoutS the number of seconds without a keepalive after which it resets the machine */
    public record WatchdogSettings(Path device, int timeoutS) {
        public WatchdogSettings {
            Check.argument(timeoutS > 0, "timeoutS");
        }
    }

    /** A method of resetting this machine. */
    public sealed interface SelfFence {

        /** Runs a program, such as {@code reboot -f} or {@code systemctl --force --force reboot}. */
        record Program(List<String> words) implements SelfFence {
            public Program {
                Check.argument(!words.isEmpty(), "the command must not be empty");
                words = List.copyOf(words);
            }

            @Override
            public String toString() {
                return String.join(" ", words);
            }
        }

        /** Triggers a magic SysRq key, which needs neither disk nor free memory and does not flush buffers. @param key {@code b} to reset or {@code o} to power off */
        record MagicKey(char key) implements SelfFence {
            @Override
            public String toString() {
                return "sysrq " + key;
            }
        }
    }
}
