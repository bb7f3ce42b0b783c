package io.aplomb.testkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Kills child processes that outlive a test's program and would write to its directory while it is
 * being deleted.
 */
public final class LeftoverProcesses {

    private LeftoverProcesses() {}

    /**
     * Kills the processes whose command line contains the test's directory, and waits until they
     * have exited.
     */
    public static void killAll(Path directory) {
        try {
            Polling.await(
                    "no process is left in " + directory,
                    () -> {
                        List<ProcessHandle> left = mentioning(directory);
                        left.forEach(ProcessHandle::destroyForcibly);
                        return left.isEmpty();
                    },
                    () -> mentioning(directory).toString());
        } catch (Exception interrupted) {
            throw new AssertionError(interrupted);
        }
    }

    private static List<ProcessHandle> mentioning(Path directory) {
        String name = directory.toAbsolutePath().toString();
        return ProcessHandle.allProcesses()
                .filter(each -> commandLine(each).contains(name))
                .toList();
    }

    /**
     * Returns the command line. It is empty for a zombie, which may never be reaped in a container.
     */
    private static String commandLine(ProcessHandle process) {
        try {
            Path file = Path.of("/proc", Long.toString(process.pid()), "cmdline");
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException gone) {
            return "";
        }
    }
}
