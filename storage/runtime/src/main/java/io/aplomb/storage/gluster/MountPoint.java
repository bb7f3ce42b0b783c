package io.aplomb.storage.gluster;

import io.aplomb.cluster.agent.Mounts;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.FileNodes;
import io.aplomb.linux.Processes;
import io.aplomb.linux.RunningProcess;
import io.aplomb.storage.program.FixedPath;
import io.aplomb.storage.program.Program;
import io.aplomb.storage.program.RawNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A directory of this machine on which a volume is mounted. Only {@link #lookUp} waits for the
 * servers of the mounted file system. Thread-safe.
 */
public record MountPoint(Path directory) {
    private static final String TYPE = "fuse.glusterfs";

    /**
     * No entry can have this name, so the mount has no virtual directory {@code .meta}, which shows
     * the volume's internal password to every user.
     */
    private static final String NO_META = "xlator-option=meta-autoload.meta-dir-name=/";

    /**
     * The number of files that the client remembers. A backup must look up each other file on all
     * bricks, which takes five times as long. The default is 65,536.
     */
    private static final String INODE_LIMIT = "lru-limit=200000";

    /**
     * Any user can make the client write its statistics here, by setting the extended attribute
     * {@code glusterfs.io-stats-dump}. They have the names of all users' files.
     */
    private static final Path STATISTICS = Path.of("/run/gluster");

    /** Returns whether a volume is mounted here. Its client process may have died. */
    public boolean isMounted(String volume) throws IOException {
        return Mounts.read()
                .at(directory)
                .filter(each -> each.type().equals(TYPE) && isSource(each.source(), volume))
                .isPresent();
    }

    private static boolean isSource(String source, String volume) {
        return source.endsWith(":/" + volume) || source.endsWith(':' + volume);
    }

    /** Returns the names of the volumes that root has mounted on this machine, by directory. */
    static Map<String, String> volumes() throws IOException {
        Map<String, String> found = new TreeMap<>();
        for (Mounts.Mount mount : Mounts.read().all()) {
            // Any user can give a FUSE mount this type.
            if (mount.type().equals(TYPE)
                    && new MountPoint(mount.directory()).client().isPresent()) {
                found.put(mount.directory().toString(), mount.source().replaceFirst(".*:/?", ""));
            }
        }
        return found;
    }

    /**
     * Looks up paths of a volume through one of this machine's mounts, and returns false if there
     * is none. It waits for the servers.
     */
    public static boolean lookUp(String volume, List<String> paths) throws IOException {
        for (Map.Entry<String, String> mount : volumes().entrySet()) {
            if (mount.getValue().equals(volume)) {
                for (String path : paths) {
                    byte[] name = path.getBytes(StandardCharsets.UTF_8);
                    boolean _ =
                            Files.exists(
                                    RawNames.resolve(Path.of(mount.getKey()), name),
                                    LinkOption.NOFOLLOW_LINKS);
                }
                return true;
            }
        }
        return false;
    }

    /** Returns the client process that serves the mount. */
    public Optional<RunningProcess> client() throws IOException {
        return Program.processes("glusterfs").stream()
                .filter(each -> !each.commandLine().isEmpty())
                .filter(each -> Path.of(each.commandLine().getLast()).equals(directory))
                .findFirst();
    }

    /**
     * Blocks until the client has answered a request of the kernel. It answers this one without
     * asking a brick, unless it has the option {@code --selinux}.
     */
    public void ping(RunningProcess client) throws IOException {
        if (!client.commandLine().contains("--selinux")) {
            FileNodes.attribute(
                    directory.toString().getBytes(StandardCharsets.UTF_8), "security.selinux", 1);
        }
    }

    /** Names the processes that use the mount, if there are any. */
    public Optional<String> usage() throws IOException {
        Optional<Mounts.Mount> mount = Mounts.read().at(directory);
        Set<Integer> users = mount.isPresent() ? Mounts.users(mount.get()) : Set.of();
        return Optional.of("%s is in use by the processes %s".formatted(directory, users))
                .filter(_ -> !users.isEmpty());
    }

    /** Returns why a volume cannot be mounted here, or nothing if it can. */
    public Optional<String> obstacle(String volume) throws IOException {
        if (isMounted(volume)) {
            return Optional.empty();
        }
        if (Mounts.read().at(directory).isPresent()) {
            return Optional.of("another file system is mounted on " + directory);
        }
        Optional<String> replaceable = FixedPath.obstacle(directory);
        if (replaceable.isPresent() || !Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            return replaceable;
        }
        if (!Files.isDirectory(directory) || !directory.toRealPath().equals(directory)) {
            return Optional.of(directory + " is not a directory, or its path has a symbolic link");
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny()
                    .map(_ -> directory + " is not empty, and the mount would hide its files");
        }
    }

    /**
     * Makes the bare directory immutable, so that not even root can write into it while nothing is
     * mounted, and mounts the volume.
     *
     * @param hosts the servers to ask for the definition, in order
     */
    public void mount(String volume, List<String> hosts) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        protect(true);
        Files.setPosixFilePermissions(
                Files.createDirectories(STATISTICS), PosixFilePermissions.fromString("rwx------"));
        String others = String.join(":", hosts.subList(1, hosts.size()));
        try {
            Program.MOUNT_GLUSTERFS.run(
                    hosts.getFirst() + ":/" + volume,
                    directory.toString(),
                    "-o",
                    "nosuid,nodev,"
                            + NO_META
                            + ","
                            + INODE_LIMIT
                            + (others.isEmpty() ? "" : ",backup-volfile-servers=" + others));
        } catch (IOException failed) {
            String reason =
                    GlusterLog.ofMount(directory)
                            .tlsFailure(Instant.now())
                            .orElse("see /var/log/glusterfs");
            throw new IOException(
                    "cannot mount %s from %s; %s (%s)"
                            .formatted(
                                    volume, String.join(", ", hosts), reason, failed.getMessage()),
                    failed);
        }
    }

    /** Unmounts the volume. Processes that still use it receive errors from then on. */
    public void unmount() throws IOException, InterruptedException {
        Optional<RunningProcess> client = client();
        if (Program.UMOUNT.attempt(List.of("--no-canonicalize", directory.toString())).status()
                != 0) {
            Program.UMOUNT.run("--no-canonicalize", "--lazy", directory.toString());
            if (client.isPresent()) {
                Processes.signal(client.get().pid(), ChildProcess.SIGKILL);
            }
        }
        protect(true); // a volume that was mounted by hand has left it writable
    }

    /**
     * Sets or clears the immutable attribute of the directory, if it exists, is bare and cannot be
     * replaced by another user.
     */
    public void protect(boolean immutable) throws IOException, InterruptedException {
        if (Mounts.read().at(directory).isEmpty()
                && FixedPath.obstacle(directory).isEmpty()
                && Files.isDirectory(directory)) {
            Program.CHATTR.run(immutable ? "+i" : "-i", directory.toString());
        }
    }

    /** Returns the directories on which /etc/fstab or a running client names only one server. */
    public static List<String> withOneServer(String volume) throws IOException {
        Set<String> found = new TreeSet<>();
        for (Mounts.Mount mount : Mounts.read().all()) {
            if (mount.type().equals(TYPE) && isSource(mount.source(), volume)) {
                new MountPoint(mount.directory())
                        .client()
                        .filter(
                                each ->
                                        each.commandLine().stream()
                                                        .filter(
                                                                word ->
                                                                        word.startsWith(
                                                                                "--volfile-server="))
                                                        .count()
                                                == 1)
                        .ifPresent(_ -> found.add("the mount on " + mount.directory()));
            }
        }
        Path fstab = Path.of("/etc/fstab");
        for (String line :
                Files.exists(fstab)
                        ? Files.readAllLines(fstab, StandardCharsets.ISO_8859_1)
                        : List.<String>of()) {
            String[] fields = line.strip().split("\\s+", -1);
            if (fields.length > 2
                    && isSource(fields[0], volume)
                    && !fields[0].matches("#.*|.*,.*")
                    && !line.contains("volfile-server")) {
                found.add("the line for %s in /etc/fstab".formatted(fields[1]));
            }
        }
        return List.copyOf(found);
    }
}
