package io.aplomb.linux;

import static io.aplomb.linux.Libc.callState;
import static io.aplomb.linux.Libc.impossible;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Access to the set of signals that this process ignores.
 *
 * <p>A shell starts background jobs with SIGINT ignored, and nohup ignores SIGHUP. The JVM then
 * refuses to install a handler, but the proxy must still handle those signals, as HAProxy does.
 */
public final class SignalDisposition {
    private static final MemorySegment SIG_DFL = MemorySegment.NULL;
    private static final MemorySegment SIG_IGN = MemorySegment.ofAddress(1);

    private SignalDisposition() {}

    /** Lazy holder for signal(2) and alarm(2), which few processes need. */
    private static final class Holder {
        static final MethodHandle SIGNAL = Libc.pointerFunction("signal", JAVA_INT, ADDRESS);

        static final MethodHandle ALARM = Libc.intFunction("alarm", JAVA_INT);

        private Holder() {}
    }

    /**
     * Returns whether this process ignores the signal (1 to 64), or false if /proc is unreadable.
     */
    public static boolean isIgnored(int signal) {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
                if (line.startsWith("SigIgn:")) {
                    long mask =
                            Long.parseUnsignedLong(line.substring("SigIgn:".length()).strip(), 16);
                    return (mask >>> (signal - 1) & 1) != 0;
                }
            }
            return false;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * Restores the default disposition of an ignored signal, so that a handler can be installed.
     */
    public static void restoreDefault(int signal) {
        set(signal, SIG_DFL);
    }

    /** Ignores a signal, overriding any JVM handler. Child processes inherit the disposition. */
    public static void ignore(int signal) {
        set(signal, SIG_IGN);
    }

    /**
     * Makes a signal start the process's alarm timer, for as many seconds as its number. This is
     * the way to notice SIGQUIT, for which the JVM allows no handler in Java: alarm(2) is itself a
     * valid handler, since it takes one integer and is async-signal-safe.
     */
    public static void startAlarmOn(int signal) {
        set(signal, Linker.nativeLinker().defaultLookup().findOrThrow("alarm"));
    }

    /** Cancels the alarm timer, and returns whether it was running. */
    public static boolean cancelAlarm() {
        try (Arena arena = Arena.ofConfined()) {
            return (int) Holder.ALARM.invokeExact(callState(arena), 0) != 0;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    private static void set(int signal, MemorySegment disposition) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment _ =
                    (MemorySegment)
                            Holder.SIGNAL.invokeExact(callState(arena), signal, disposition);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }
}
