package io.aplomb.host.control;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.rpc.Json;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record of which configuration files each process was started with. A process registers in the
 * runtime directory before it drops privileges, and cannot change its entry afterwards. Its command
 * line and its control socket give no such guarantee, so a privileged reader takes file names only
 * from here. Thread-safe.
 */
public final class ProcessRegistry {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.control");
    private static final String SUFFIX = ".process";
    private static final Path SYSTEM_DIRECTORY = Path.of("/run/aplomb");

    /**
     * A registered process.
     *
     * @param component {@code proxy}, {@code vrrp} or {@code mon}
     * @param namespace its PID namespace; containers can share a runtime directory
     * @param startTicks see {@link ProcessStatus#startTicks}
     * @param names absolute names of its configuration files, or of directories that hold them
     */
    public record Entry(
            String component, String namespace, int pid, long startTicks, List<String> names) {
        public Entry {
            names = List.copyOf(names);
        }

        /** Returns whether the file is one of the names, or a {@code *.cfg} in one of them. */
        public boolean covers(Path file) {
            return names.contains(file.toString())
                    || (file.toString().endsWith(".cfg")
                            && names.contains(String.valueOf(file.getParent())));
        }

        /** Returns whether the process runs, in this PID namespace. */
        public boolean isRunningHere() {
            return namespace.equals(ownNamespace())
                    && ProcessTable.running(pid)
                            .filter(status -> status.startTicks() == startTicks)
                            .isPresent();
        }

        private boolean hasEnded() {
            return namespace.equals(ownNamespace()) && !isRunningHere();
        }
    }

    private ProcessRegistry() {}

    /** Registers this process. See {@link #register(Map, String, int, List)}. */
    public static void register(
            Map<String, String> environment, String component, List<Path> names) {
        register(environment, component, (int) ProcessHandle.current().pid(), names);
    }

    /**
     * Registers a process, and removes the entries of those that have ended. A failure is only
     * logged: the process runs, but its files cannot be edited or examined through Aplomb.
     */
    public static void register(
            Map<String, String> environment, String component, int pid, List<Path> names) {
        Optional<Path> directory = RuntimeDirectory.of(environment);
        Optional<ProcessStatus> status = ProcessTable.running(pid);
        if (directory.isEmpty() || status.isEmpty()) {
            return;
        }
        List<String> absolute =
                names.stream().map(Path::toAbsolutePath).map(Path::toString).toList();
        try {
            RuntimeDirectory.create(directory.get());
            removeEnded(directory.get());
            write(
                    directory.get(),
                    new Entry(component, ownNamespace(), pid, status.get().startTicks(), absolute));
        } catch (IOException refused) {
            LOG.debug("cannot register the configuration files: {}", refused.toString());
        }
    }

    private static void write(Path directory, Entry entry) throws IOException {
        AtomicFile.write(
                directory.resolve(entry.component() + "-" + UUID.randomUUID() + SUFFIX),
                Json.write(entry).getBytes(StandardCharsets.UTF_8),
                AtomicFile.Mode.READABLE,
                AtomicFile.Option.NO_SYNC);
    }

    private static void removeEnded(Path directory) throws IOException {
        for (Path file : files(directory)) {
            if (read(file).filter(Entry::hasEnded).isPresent()) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Returns the processes that this user or root registered and that have not ended. */
    public static List<Entry> entries(Map<String, String> environment) {
        List<Path> directories =
                new ArrayList<>(RuntimeDirectory.of(environment).stream().toList());
        if (!directories.contains(SYSTEM_DIRECTORY)) {
            directories.add(SYSTEM_DIRECTORY);
        }
        return directories.stream()
                .flatMap(directory -> files(directory).stream())
                .flatMap(file -> read(file).stream())
                .filter(entry -> !entry.hasEnded())
                .toList();
    }

    /** In /tmp, another user may have created the directory first. */
    private static List<Path> files(Path directory) {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            if (isTrusted(directory)) {
                entries.forEach(files::add);
            }
        } catch (IOException unavailable) {
            LOG.debug("no processes are registered in {}: {}", directory, unavailable.toString());
        }
        return files;
    }

    private static Optional<Entry> read(Path file) {
        try {
            return isTrusted(file)
                    ? Optional.of(Json.read(Files.readString(file), Entry.class))
                    : Optional.empty();
        } catch (IOException removed) {
            return Optional.empty();
        }
    }

    private static boolean isTrusted(Path path) throws IOException {
        PosixFileAttributes found =
                Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        String owner = found.owner().getName();
        return (owner.equals("root") || owner.equals(System.getProperty("user.name")))
                && !found.permissions().contains(PosixFilePermission.GROUP_WRITE)
                && !found.permissions().contains(PosixFilePermission.OTHERS_WRITE);
    }

    private static String ownNamespace() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
        } catch (IOException unknown) {
            return "";
        }
    }
}
