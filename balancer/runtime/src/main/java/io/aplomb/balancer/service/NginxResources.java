package io.aplomb.balancer.service;

import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.transport.SocketTransfer;
import io.aplomb.host.process.Privileges;
import io.aplomb.host.rpc.Message;
import io.aplomb.linux.AppendedFiles;
import io.aplomb.linux.PathTrustCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The log files and directories of an nginx configuration, which its supervisor opens and creates
 * because the data plane's user may be unable to. Not thread-safe.
 */
final class NginxResources {
    /** The identity of each log file when it was last opened. */
    private final Map<String, Optional<Object>> opened = new HashMap<>();

    private boolean missingBefore;

    /** Creates the missing directories for the user. */
    static void createDirectories(ProxyConfig config, Privileges.Identity user) {
        for (String name :
                config.nginx() == null ? Set.<String>of() : config.nginx().directories()) {
            try {
                create(Path.of(name), user);
            } catch (IOException failure) {
                LoggerFactory.getLogger("aplomb.proxy")
                        .warn("cannot create {}: {}", name, failure.toString());
            }
        }
    }

    private static void create(Path directory, Privileges.Identity user) throws IOException {
        if (Files.exists(directory)) {
            return;
        }
        Path existing = directory;
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = Confinement.parent(existing);
        }
        if (user.uid() > 0) {
            new PathTrustCheck(user.uid()).checkTemporaryDirectory(existing);
        }
        // Each step fails if the user has put a link there, and root's own entries cannot be
        // replaced.
        for (Path part : existing.relativize(directory)) {
            existing = Files.createDirectory(existing.resolve(part));
        }
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        if (user.uid() > 0) {
            Files.setAttribute(directory, "unix:uid", user.uid(), LinkOption.NOFOLLOW_LINKS);
        }
    }

    /**
     * Opens all log files. The caller must close the descriptors.
     *
     * @param check the data plane's user, if that has fewer privileges
     */
    Message<WorkerProtocol.LogPaths> openLogs(
            @Nullable ProxyConfig config, Optional<PathTrustCheck> check) throws IOException {
        List<String> paths =
                config == null || config.nginx() == null
                        ? List.of()
                        : List.copyOf(config.nginx().logFiles());
        List<Integer> descriptors = new ArrayList<>();
        opened.clear();
        try {
            for (String path : paths) {
                descriptors.add(
                        check.isPresent()
                                ? AppendedFiles.open(Path.of(path), check.get())
                                : AppendedFiles.open(Path.of(path)));
                opened.put(path, identity("/proc/self/fd/" + descriptors.getLast()));
            }
        } catch (IOException failure) {
            SocketTransfer.closeAll(descriptors);
            throw failure;
        }
        return new Message<>(new WorkerProtocol.LogPaths(paths), descriptors);
    }

    /**
     * Returns whether a log file has been replaced, or is missing for the second time. At the first
     * time, the program that renamed it may be about to create the next one.
     */
    boolean isRotated() {
        boolean missing = opened.keySet().stream().anyMatch(path -> identity(path).isEmpty());
        boolean wait = missing && !missingBefore;
        missingBefore = missing;
        return !wait
                && opened.entrySet().stream()
                        .anyMatch(each -> !identity(each.getKey()).equals(each.getValue()));
    }

    private static Optional<Object> identity(String path) {
        try {
            return Optional.ofNullable(
                    Files.readAttributes(Path.of(path), BasicFileAttributes.class).fileKey());
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
