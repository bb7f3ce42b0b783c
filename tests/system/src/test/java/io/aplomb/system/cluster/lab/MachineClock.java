package io.aplomb.system.cluster.lab;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Per-machine wall clock, implemented with libfaketime. It is correct until {@link #jump}.
 * Monotonic clocks are unaffected, as when an administrator sets the time.
 */
public final class MachineClock {
    private static final String FAKETIME = "/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1";

    private final Path directory;

    private MachineClock(Path directory) {
        this.directory = directory;
    }

    /** Returns the clock installed on a machine. */
    public static MachineClock of(LabMachine machine) {
        return new MachineClock(machine.directory());
    }

    /** Installs a clock for all programs started on a machine from now on. */
    public static MachineClock install(LabMachine machine) throws IOException {
        RequiredTool.path("faketime");
        MachineClock clock = of(machine);
        clock.jump(0);
        machine.setVariable("LD_PRELOAD", FAKETIME);
        machine.setVariable("FAKETIME_TIMESTAMP_FILE", clock.file().toString());
        machine.setVariable("FAKETIME_DONT_FAKE_MONOTONIC", "1");
        // otherwise timed waits in a JVM take twice as long and use most of a CPU
        machine.setVariable("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        machine.setVariable("FAKETIME_CACHE_DURATION", "1");
        return clock;
    }

    /** Offsets the clock by this many seconds. Programs see the change within a second. */
    public void jump(long seconds) throws IOException {
        Path next = directory.resolve("clock.next");
        Files.writeString(next, "%+ds\n".formatted(seconds));
        Files.move(next, file(), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path file() {
        return directory.resolve("clock");
    }
}
