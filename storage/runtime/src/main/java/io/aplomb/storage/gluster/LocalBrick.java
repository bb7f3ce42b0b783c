package io.aplomb.storage.gluster;

import io.aplomb.cluster.agent.Mounts;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.FileNodes;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.linux.ResourceLimit;
import io.aplomb.linux.RunningProcess;
import io.aplomb.linux.netlink.TcpSockets;
import io.aplomb.storage.program.FixedPath;
import io.aplomb.storage.program.Program;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickReport;
import io.aplomb.storage.volume.BrickReport.Condition;
import io.aplomb.storage.volume.BrickReport.Heals;
import io.aplomb.storage.volume.BrickReport.Space;
import io.aplomb.storage.volume.BrickState;
import io.aplomb.storage.volume.Protection;
import io.aplomb.storage.volume.Reserve;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * A brick on this machine. It is examined through its files and its process, because Gluster's
 * status commands take a lock on all servers, and wait for those that are down. Thread-safe.
 */
public record LocalBrick(String volume, Brick brick) {
    /** Counting stops here, to bound its time. Above this number, a heal shows no progress. */
    private static final long MAX_PENDING = 1_000_000;

    /** The permission to enter a directory, for the group or for all. */
    private static final int OTHERS_ENTER = 0011;

    private static final Duration ERASE_LIMIT = Duration.ofDays(1);
    private static final String INDEX = ".glusterfs/indices/xattrop";

    /** The link for the top directory, which a process creates only when it starts. */
    private static final String TOP = ".glusterfs/00/00/00000000-0000-0000-0000-000000000001";

    /** The number of files whose attributes one program reads. */
    private static final int BATCH = 1_000;

    /** The counters of missed changes, if one of them is not zero. */
    private static final Pattern MISSED =
            Pattern.compile("(?m)^trusted\\.afr\\.[^=]+=0x0*[1-9a-f]");

    /** The places of the system, the cluster's state and the databases. */
    private static final List<Path> SYSTEM_DIRECTORIES =
            Stream.of("/", "/var/lib/aplomb", "/var/lib/postgresql", "/var/lib/mysql")
                    .map(Path::of)
                    .toList();

    private static final int GFID_LENGTH = 36;
    private static final String TCP_ESTABLISHED = "01";
    private static final int LOCAL_ADDRESS_FIELD = 1;
    private static final int STATE_FIELD = 3;
    private static final int INODE_FIELD = 9;

    private Path root() {
        return Path.of(brick.path());
    }

    /** Returns the process that serves the brick. */
    public Optional<RunningProcess> process() {
        String name = brick.host() + brick.path().replace('/', '-') + ".pid";
        return Program.process(Path.of("/run/gluster/vols", volume, name), "glusterfsd");
    }

    /** Returns the state of the directory and the process, the pending heals and the free space. */
    public BrickReport examine() throws IOException {
        BrickReport unknown = BrickReport.of(brick, BrickState.UNKNOWN);
        if (!isBrick()) {
            return unknown.with(
                    new Condition(
                            Files.exists(root()) ? BrickState.EMPTY : BrickState.MISSING,
                            protections()));
        }
        FileNodes.Usage disk = FileNodes.usage(BrickFiles.bytes(root()));
        return unknown.with(
                new Condition(
                        process().isPresent() ? BrickState.ONLINE : BrickState.STOPPED,
                        protections()),
                Heals.of(pending()),
                new Space(
                        disk.totalBytes(),
                        reserve().map(Reserve::roomBytes).orElse(disk.usableBytes()),
                        disk.usedInodesPercent()));
    }

    /** Returns the reserve, if the brick has contents and is not on a disk of its own. */
    private Optional<Reserve> reserve() throws IOException {
        return reserve(root());
    }

    /** Returns whether the brick's files may take more space in a directory on their disk. */
    public boolean hasRoomIn(Path directory) throws IOException {
        return reserve(directory).map(each -> each.roomBytes() > 0).orElse(true);
    }

    private Optional<Reserve> reserve(Path directory) throws IOException {
        if (brick.arbiter()) {
            return Optional.empty();
        }
        Mounts mounts = Mounts.read();
        Mounts.Mount own = mounts.containing(directory.toRealPath()).orElseThrow();
        // An overlay, as in a container or a lab, does not show its disk.
        boolean shared =
                own.type().equals("overlay")
                        || SYSTEM_DIRECTORIES.stream()
                                .flatMap(each -> mounts.containing(each).stream())
                                .anyMatch(each -> each.device().equals(own.device()));
        if (!shared) {
            return Optional.empty();
        }
        FileNodes.Usage disk = FileNodes.usage(BrickFiles.bytes(directory));
        return Optional.of(new Reserve(disk.totalBytes(), disk.usableBytes()));
    }

    /**
     * Keeps the brick's process out of the {@link Reserve}. Call it once a second.
     *
     * @param healing whether another brick may have changes for this one
     */
    public void limitFileSize(boolean healing) throws IOException {
        Optional<RunningProcess> process = process();
        Optional<Reserve> reserve = process.isPresent() ? reserve() : Optional.empty();
        if (reserve.isPresent()) {
            // Gluster's threads block SIGXFSZ, so the write only fails.
            ResourceLimit.FILE_BYTES.setFor(
                    process.orElseThrow().pid(), reserve.get().fileLimitBytes(healing));
        }
    }

    /**
     * Returns whether the directory has been made a brick. A process whose disk is exchanged under
     * it creates a part of {@code .glusterfs} on the empty one, so that alone proves nothing.
     */
    private boolean isBrick() throws IOException {
        return Files.isDirectory(root().resolve(".glusterfs"))
                && (Files.isSymbolicLink(root().resolve(TOP)) || mark().contains("=0x"));
    }

    /** Returns what getfattr prints for the UUID of the directory's volume. */
    private String mark() throws IOException {
        try {
            return Program.GETFATTR
                    .attempt(
                            List.of("-e", "hex", "-n", "trusted.glusterfs.volume-id", brick.path()))
                    .output();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Kills a process that has outlived its disk, and deletes what it has put on the new one. */
    public void removeRemains() throws IOException, InterruptedException {
        kill();
        Path remains = root().resolve(".glusterfs");
        if (Files.isDirectory(remains, LinkOption.NOFOLLOW_LINKS) && !isBrick()) {
            FixedPath.require(root());
            // Whatever has contents stays, and prevents the reset.
            Program.FIND.run(
                    ERASE_LIMIT,
                    remains.toString(),
                    "-xdev",
                    "(",
                    "-empty",
                    "-o",
                    "-name",
                    "health_check",
                    ")",
                    "-delete");
        }
    }

    private Set<Protection> protections() throws IOException {
        Set<Protection> found = EnumSet.noneOf(Protection.class);
        if (GlusterTls.isEnabled()) {
            found.add(Protection.MANAGEMENT_TLS);
        }
        for (Path above = root().getParent(); above != null; above = above.getParent()) {
            if (isPrivate(above)) {
                found.add(Protection.PRIVATE_DIRECTORY);
            }
        }
        return found;
    }

    private static boolean isPrivate(Path directory) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        Map<String, Object> found = Files.readAttributes(directory, "unix:mode,uid");
        return Objects.equals(found.get("uid"), Processes.getuid())
                && ((int) found.getOrDefault("mode", OTHERS_ENTER) & OTHERS_ENTER) == 0;
    }

    /**
     * Creates the directory above a brick, and lets only root enter it, unless other users may need
     * something else in it. The brick itself has the mode of the volume's top directory. Whoever
     * can write there directly can put links in the way of the brick's process, which runs as root.
     *
     * @throws IOException also if another user can replace the brick
     */
    public static void prepareParent(Path brick) throws IOException {
        FixedPath.require(brick);
        Path parent = Files.createDirectories(Objects.requireNonNull(brick.getParent()));
        try (Stream<Path> entries = Files.list(parent)) {
            for (Path each : entries.toList()) {
                if (!each.equals(brick)
                        && !isPrivate(each)
                        && !Files.isDirectory(each.resolve(".glusterfs"))) {
                    return;
                }
            }
        }
        Files.setPosixFilePermissions(parent, PosixFilePermissions.fromString("rwx------"));
    }

    /**
     * Returns the number of files that wait to be healed. This index has a link for each file whose
     * last change did not reach all bricks.
     */
    private long pending() throws IOException {
        try (Stream<Path> index = Files.list(root().resolve(INDEX))) {
            return index.filter(each -> String.valueOf(each.getFileName()).length() == GFID_LENGTH)
                    .limit(MAX_PENDING)
                    .count();
        } catch (NoSuchFileException _) {
            return 0;
        } catch (UncheckedIOException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    /**
     * Returns the number of pending files with changes that another brick has missed. Source:
     * Gluster's manual, "Troubleshooting Self-heal".
     */
    public long countChangesFor(Brick other) throws IOException, InterruptedException {
        String attribute = countersOf(volume, other);
        try (Stream<Path> index = Files.list(root().resolve(INDEX))) {
            Iterator<List<String>> batches =
                    index.map(each -> String.valueOf(each.getFileName()))
                            .filter(each -> each.length() == GFID_LENGTH)
                            .map(each ->
                                    "%s/.glusterfs/%.2s/%.2s/%s"
                                            .formatted(root(), each, each.substring(2), each))
                            .gather(Gatherers.windowFixed(BATCH))
                            .iterator();
            long count = 0;
            while (batches.hasNext()) {
                List<String> arguments = new ArrayList<>(List.of("-e", "hex", "-n", attribute));
                arguments.addAll(batches.next());
                count +=
                        MISSED.matcher(Program.GETFATTR.attempt(arguments).output())
                                .results()
                                .count();
            }
            return count;
        } catch (NoSuchFileException _) {
            return 0;
        }
    }

    /** Returns the attribute in which the bricks count the changes that one has missed. */
    public static String countersOf(String volume, Brick brick) throws IOException {
        return "trusted.afr." + Glusterd.brickId(volume, brick);
    }

    /** Returns the identifiers of the files that are deleted, but still open. */
    public Set<String> deletedOpenFiles() throws IOException {
        try (Stream<Path> files = Files.list(root().resolve(".glusterfs/unlink"))) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .collect(Collectors.toSet());
        } catch (NoSuchFileException _) {
            return Set.of();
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

    /**
     * Returns whether a table of sockets has an accepted connection on the port. A connection that
     * waits to be accepted has no inode.
     */
    private static boolean hasConnection(Path table, String port) throws IOException {
        try (Stream<String> lines = Files.lines(table)) {
            return lines.filter(each -> each.contains(port))
                    .map(each -> each.strip().split(" +", -1))
                    .anyMatch(fields ->
                            fields[LOCAL_ADDRESS_FIELD].endsWith(port)
                                    && fields[STATE_FIELD].equals(TCP_ESTABLISHED)
                                    && !fields[INODE_FIELD].equals("0"));
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /**
     * Blocks until a brick's process has accepted and closed a connection to its Unix socket. That
     * needs its event loop, but neither its disk nor another machine.
     */
    public static void ping(RunningProcess process) throws IOException {
        int option = process.commandLine().indexOf("-S");
        if (option >= 0) {
            try (SocketChannel channel =
                    SocketChannel.open(
                            UnixDomainSocketAddress.of(process.commandLine().get(option + 1)))) {
                channel.shutdownOutput().read(ByteBuffer.allocate(1));
            }
        }
    }

    /**
     * Kills the process, and resets its connections. They would otherwise stay open while one of
     * its threads waits for the disk.
     */
    public void abort() throws IOException {
        Optional<RunningProcess> process = process();
        if (process.isPresent()) {
            Set<Long> sockets = ProcessTable.sockets(process.get().pid());
            kill();
            TcpSockets.abort(sockets, _ -> true);
        }
    }

    /** Kills the process, if there is one. */
    public void kill() throws IOException {
        Optional<RunningProcess> process = process();
        if (process.isPresent()) {
            Processes.signal(process.get().pid(), ChildProcess.SIGKILL);
        }
    }

    /**
     * Deletes the directory with all files. A mount point remains, empty.
     *
     * @param volumeId the UUID that the directory must be marked with
     */
    public void erase(String volumeId) throws IOException, InterruptedException {
        FixedPath.require(root());
        if (!mark().contains("=0x" + volumeId.replace("-", ""))) {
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
        // find works on descriptors, so a link that appears meanwhile cannot lead it elsewhere.
        Program.FIND.run(ERASE_LIMIT, brick.path() + '/', "-xdev", "-mindepth", "1", "-delete");
        if (Mounts.read().at(root()).isEmpty()) {
            Files.delete(root());
        }
    }
}
