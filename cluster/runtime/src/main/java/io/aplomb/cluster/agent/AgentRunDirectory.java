package io.aplomb.cluster.agent;

import io.aplomb.host.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Directory for agents' state files and PID files. If it is on disk, it is emptied once per boot to
 * behave like {@code /run}, because a PID from a previous boot may now belong to any process.
 */
public final class AgentRunDirectory {
    private static final String MARK = ".boot";
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private AgentRunDirectory() {}

    /** Prepares a node's run directory. The system's {@code /run} is never emptied. Thread-safe. */
    public static synchronized void prepare(AgentPaths paths) throws IOException {
        Files.createDirectories(paths.run());
        if (paths.run().startsWith(paths.state())) {
            emptyOnce(paths.run(), Files.readString(BOOT_ID).strip());
        }
        Files.createDirectories(paths.temporary());
    }

    /**
     * Empties a directory unless that was already done during this boot.
     *
     * @param bootId the kernel's boot ID
     */
    static void emptyOnce(Path directory, String bootId) throws IOException {
        Path mark = directory.resolve(MARK);
        if (Files.exists(mark) && Files.readString(mark).strip().equals(bootId)) {
            return;
        }
        for (Path each : FileTrees.children(directory)) {
            FileTrees.delete(each);
        }
        Files.writeString(mark, bootId + "\n");
    }
}
