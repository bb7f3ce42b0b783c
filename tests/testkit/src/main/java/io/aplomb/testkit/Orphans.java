package io.aplomb.testkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Children that outlive a test's program, and would write into its folder while that is deleted.
 */
public final class Orphans {

    private Orphans() {}

    /**
     * Kills the processes whose command line names a test's own folder, and waits for their end.
     */
    public static void end(Path folder) {
        try {
            Patience.await(
                    "no process is left in " + folder,
                    () -> {
                        List<ProcessHandle> left = naming(folder);
                        left.forEach(ProcessHandle::destroyForcibly);
                        return left.isEmpty();
                    },
                    () -> naming(folder).toString());
        } catch (Exception interrupted) {
            throw new AssertionError(interrupted);
        }
    }

    private static List<ProcessHandle> naming(Path folder) {
        String name = folder.toAbsolutePath().toString();
        return ProcessHandle.allProcesses()
                .filter(each -> commandLine(each).contains(name))
                .toList();
    }

    /** Empty for a zombie too, which in a container nobody may ever reap. */
    private static String commandLine(ProcessHandle process) {
        try {
            Path file = Path.of("/proc", Long.toString(process.pid()), "cmdline");
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException gone) {
            return "";
        }
    }
}
