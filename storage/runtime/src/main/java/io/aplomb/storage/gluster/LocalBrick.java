package io.aplomb.storage.gluster;

import io.aplomb.cluster.agent.Mounts;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.Processes;
import io.aplomb.linux.RunningProcess;
import io.aplomb.storage.program.Program;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickReport;
import io.aplomb.storage.volume.BrickState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A brick on this machine. It is examined through its files and its process, because Gluster's
 * status commands take a lock on all servers, and wait for those that are down. Thread-safe.
 */
public record LocalBrick(String volume, Brick brick) {
    /** Counting stops here, so that it takes a fraction of a second. */
    private static final long MAX_PENDING = 100_000;

    private static final int GFID_LENGTH = 36;
    private static final String TCP_ESTABLISHED = "01";
    private static final int LOCAL_ADDRESS_FIELD = 1;
    private static final int STATE_FIELD = 3;
    private static final int INODE_FIELD = 9;

    private Path root() {
        return Path.of(brick.path());
    }

    private Optional<RunningProcess> process() {
        String name = brick.host() + brick.path().replace('/', '-') + ".pid";
        return Program.process(Path.of("/run/gluster/vols", volume, name), "glusterfsd");
    }

    /** Returns the state of the directory and the process, the pending heals and the free space. */
    public BrickReport examine() throws IOException {
        if (!Files.isDirectory(root().resolve(".glusterfs"))) {
            return BrickReport.of(
                    brick, Files.exists(root()) ? BrickState.EMPTY : BrickState.MISSING);
        }
        FileStore disk = Files.getFileStore(root());
        return new BrickReport(
                brick.name(),
                process().isPresent() ? BrickState.ONLINE : BrickState.STOPPED,
                pending(),
                disk.getTotalSpace(),
                disk.getUsableSpace(),
                List.of(),
                List.of());
    }

    /** This index has a link for each file whose last change did not reach all bricks. */
    private long pending() throws IOException {
        try (Stream<Path> index = Files.list(root().resolve(".glusterfs/indices/xattrop"))) {
            return index.filter(each -> String.valueOf(each.getFileName()).length() == GFID_LENGTH)
                    .limit(MAX_PENDING)
                    .count();
        } catch (NoSuchFileException _) {
            return 0;
        } catch (UncheckedIOException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    /** Returns whether the process has accepted a connection that is still open. */
    public boolean isConnected() throws IOException {
        List<String> line = process().map(RunningProcess::commandLine).orElse(List.of());
        int option = line.indexOf("--brick-port");
        if (option < 0) {
            return !line.isEmpty();
        }
        String port = ":%04X".formatted(Integer.parseInt(line.get(option + 1)));
        return hasConnection(Path.of("/proc/net/tcp"), port)
                || hasConnection(Path.of("/proc/net/tcp6"), port);
    }

    /** A connection that waits to be accepted has no inode. */
    private static boolean hasConnection(Path table, String port) throws IOException {
        try (Stream<String> lines = Files.lines(table)) {
            return lines.map(each -> each.strip().split(" +", -1))
                    .anyMatch(
                            fields ->
                                    fields[LOCAL_ADDRESS_FIELD].endsWith(port)
                                            && fields[STATE_FIELD].equals(TCP_ESTABLISHED)
                                            && !fields[INODE_FIELD].equals("0"));
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** Kills the process, if there is one. */
    public void kill() throws IOException {
        Optional<RunningProcess> process = process();
        if (process.isPresent()) {
            boolean _ = Processes.signal(process.get().pid(), ChildProcess.SIGKILL);
        }
    }

    /**
     * Deletes the directory with all files. A mount point remains, empty.
     *
     * @param volumeId the UUID that the directory must be marked with
     */
    public void erase(String volumeId) throws IOException, InterruptedException {
        String mark =
                Program.GETFATTR
                        .attempt(
                                List.of(
                                        "-e",
                                        "hex",
                                        "-n",
                                        "trusted.glusterfs.volume-id",
                                        brick.path()))
                        .output();
        if (!mark.contains("=0x" + volumeId.replace("-", ""))) {
            throw new IOException(
                    brick.path() + " is not a brick of this volume, and was not deleted");
        }
        if (Mounts.read().all().stream()
                .map(Mounts.Mount::directory)
                .anyMatch(each -> each.startsWith(root()) && !each.equals(root()))) {
            throw new IOException(
                    "a file system is mounted below %s, which was not deleted"
                            .formatted(brick.path()));
        }
        boolean mountPoint = Mounts.read().at(root()).isPresent();
        Path _ =
                Files.walkFileTree(
                        root(),
                        new SimpleFileVisitor<>() {
                            @Override
                            public FileVisitResult visitFile(Path file, BasicFileAttributes unused)
                                    throws IOException {
                                Files.delete(file);
                                return FileVisitResult.CONTINUE;
                            }

                            @Override
                            public FileVisitResult postVisitDirectory(
                                    Path directory, @Nullable IOException failed)
                                    throws IOException {
                                if (!mountPoint || !directory.equals(root())) {
                                    Files.delete(directory);
                                }
                                return FileVisitResult.CONTINUE;
                            }
                        });
    }
}
