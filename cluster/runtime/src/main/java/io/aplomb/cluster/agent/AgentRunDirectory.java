package io.aplomb.cluster.agent;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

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
        Path _ = Files.walkFileTree(directory, new DeletingVisitor(directory));
        Path _ = Files.writeString(mark, bootId + "\n");
    }

    /** Visitor that deletes a directory's contents without following symbolic links. */
    private static final class DeletingVisitor extends SimpleFileVisitor<Path> {
        private final Path root;

        DeletingVisitor(Path root) {
            this.root = root;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failed)
                throws IOException {
            if (failed != null) {
                throw failed;
            }
            if (!directory.equals(root)) {
                Files.delete(directory);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
