package io.aplomb.linux;

import io.aplomb.base.net.OutgoingRule;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A version 2 control group (cgroups(7)), which keeps processes together. Children stay in their
 * parent's group, and only the owner of the group can move a process. Thread-safe.
 *
 * @param path the group's directory, which need not exist
 */
public record ControlGroup(Path path) {
    /** Where systemd mounts the hierarchy, in its unified and its hybrid layout. */
    private static final List<String> MOUNT_POINTS =
            List.of("/sys/fs/cgroup", "/sys/fs/cgroup/unified");

    private static final String PREFIX = "aplomb-";
    private static final String MEMBERS = "cgroup.procs";

    /** An empty group of this age is not waiting for its first process. */
    private static final Duration ABANDONED_AGE = Duration.ofMinutes(10);

    /**
     * Returns a group below that of this process, so that the same limits apply. Returns empty if
     * the hierarchy is not mounted, or this process may not change it.
     */
    public static Optional<ControlGroup> belowOwn(String name) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/cgroup"))) {
            return lines.filter(line -> line.startsWith("0::/") && !line.contains("/.."))
                    .flatMap(line ->
                            MOUNT_POINTS.stream().map(top -> Path.of(top + line.substring(3))))
                    .filter(own -> Files.exists(own.resolve("cgroup.controllers")))
                    .filter(own -> Files.isWritable(own) && Files.isWritable(own.resolve(MEMBERS)))
                    .findFirst()
                    .map(own -> new ControlGroup(own.resolve(PREFIX + name)));
        } catch (IOException unsupported) {
            return Optional.empty();
        }
    }

    /**
     * Creates the group unless it exists. Also removes the empty groups beside it that an earlier
     * process has left.
     */
    public void create() throws IOException {
        removeAbandoned();
        Files.createDirectories(path);
    }

    private void removeAbandoned() throws IOException {
        long limitMs = Instant.now().minus(ABANDONED_AGE).toEpochMilli();
        try (DirectoryStream<Path> groups =
                Files.newDirectoryStream(
                        Objects.requireNonNull(path.getParent()), PREFIX + "[0-9a-f]".repeat(32))) {
            for (Path group : groups) {
                if (group.toFile().lastModified() < limitMs) {
                    new ControlGroup(group).remove();
                }
            }
        }
    }

    /**
     * Makes bind(2) fail with EPERM for some TCP and UDP ports, on the sockets that members create.
     * The kernel can still choose such a port itself if it is in {@code ip_local_port_range}.
     *
     * @throws IOException without root, or if the kernel lacks {@code CONFIG_CGROUP_BPF}
     */
    public void denyPorts(List<Integer> ports) throws IOException {
        BindFilter.attach(path, ports);
    }

    /**
     * Applies rules to the TCP sockets that members create.
     *
     * @throws IOException without root, or before Linux 5.12, or without {@code CONFIG_CGROUP_BPF}
     */
    public void apply(PortRules rules) throws IOException {
        rules.attach(path);
    }

    /**
     * Makes connect(2) and sendmsg(2) fail with EPERM for the TCP and UDP destinations that some
     * rules refuse, on the sockets that members create.
     *
     * @throws IOException as for {@link #denyPorts}
     */
    public void limitDestinations(List<OutgoingRule> rules) throws IOException {
        ConnectFilter.attach(path, rules);
    }

    /** Returns the file to which a process writes 0 in order to join the group. */
    public Path membersFile() {
        return path.resolve(MEMBERS);
    }

    /** Returns the PIDs of the members, without zombies. A group that does not exist has none. */
    public List<Integer> members() throws IOException {
        try {
            return Files.readAllLines(membersFile()).stream().map(Integer::parseInt).toList();
        } catch (IOException failed) {
            requireGone(failed);
            return List.of();
        }
    }

    /**
     * Sends SIGKILL to all members, including those that are being forked. Before Linux 5.14 it
     * freezes a group that {@link #belowOwn} has named, so that the caller can kill its members.
     */
    public void kill() throws IOException {
        try {
            if (Files.exists(path.resolve("cgroup.kill"))) {
                write("cgroup.kill", "1");
            } else if (String.valueOf(path.getFileName()).startsWith(PREFIX)
                    && Files.exists(path.resolve("cgroup.freeze"))) {
                write("cgroup.freeze", "1");
            }
        } catch (IOException failed) {
            requireGone(failed);
        }
    }

    /** Removes the group if it is empty. */
    public void remove() {
        path.toFile().delete();
    }

    private void write(String file, String value) throws IOException {
        Files.writeString(path.resolve(file), value, StandardOpenOption.WRITE);
    }

    private void requireGone(IOException failed) throws IOException {
        if (Files.exists(membersFile())) {
            throw failed;
        }
    }
}
