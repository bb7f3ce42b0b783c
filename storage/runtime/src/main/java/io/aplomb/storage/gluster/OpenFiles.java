package io.aplomb.storage.gluster;

import io.aplomb.cluster.agent.Mounts;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.FileLocks;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.SystemError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files that some processes have open on a mount of a volume, at one moment. Immutable.
 *
 * @param files the regular files that work
 * @param broken whether a file's client has died, or has lost the file's lock
 * @param outdated whether a process uses a mount that another has covered or replaced
 */
public record OpenFiles(Set<OpenFile> files, boolean broken, boolean outdated) {
    /**
     * One descriptor of a process.
     *
     * @param link its entry in {@code /proc}
     * @param key the device and the inode of its file
     */
    public record OpenFile(Path link, Object key) {
        /**
         * Returns whether any process of any machine has locked the file. The kernel does not know
         * the locks of a volume, so this asks the bricks, to which both kinds of locks are the
         * same. It is false if they cannot answer.
         */
        public boolean isLocked() {
            try {
                // The process can put another file under that number at any time.
                int pinned = Descriptors.openPath(link.toString());
                try {
                    Path path = Path.of("/proc/self/fd/" + pinned);
                    return key.equals(attributes(path).fileKey())
                            && FileLocks.isLocked(path.toString());
                } finally {
                    Descriptors.release(pinned);
                }
            } catch (IOException _) {
                return false;
            }
        }
    }

    /** Copies the set. */
    public OpenFiles {
        files = Set.copyOf(files);
    }

    /**
     * Examines some processes. It waits for the servers.
     *
     * @throws IOException if the volume is not mounted, or does not work
     */
    public static OpenFiles of(MountPoint point, Set<Integer> pids) throws IOException {
        List<Mounts.Mount> layers = point.layers();
        if (layers.isEmpty()) {
            throw new IOException(point.directory() + " is not mounted");
        }
        Scan scan = new Scan(point, layers);
        for (int pid : pids) {
            try {
                scan.examine(Path.of("/proc/" + pid));
            } catch (IOException failed) {
                if (ProcessTable.running(pid).isPresent()) {
                    throw failed;
                }
            }
        }
        if (scan.broken) {
            // Without a quorum, every file fails for the moment, and so does this.
            var _ = Files.getFileStore(point.directory()).getTotalSpace();
        }
        return new OpenFiles(scan.files, scan.broken, scan.outdated);
    }

    private static BasicFileAttributes attributes(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class);
    }

    private static final class Scan {
        private final Path directory;
        private final Mounts.Mount current;

        /** The lines of {@code fdinfo} that name a covered mount. */
        private final Set<String> covered;

        private final Set<OpenFile> files = new HashSet<>();
        private boolean broken;
        private boolean outdated;

        Scan(MountPoint point, List<Mounts.Mount> layers) {
            directory = point.directory();
            current = layers.getLast();
            covered =
                    layers.stream()
                            .filter(each -> !each.device().equals(current.device()))
                            .map(each -> "mnt_id:\t" + each.id())
                            .collect(Collectors.toSet());
        }

        void examine(Path process) throws IOException {
            // A container keeps the mount with which it has started.
            Set<String> devices =
                    Mounts.read(process).all().stream()
                            .filter(each -> each.type().equals(current.type()))
                            .filter(each -> each.directory().startsWith(directory))
                            .map(Mounts.Mount::device)
                            .collect(Collectors.toSet());
            outdated |= !devices.isEmpty() && !devices.contains(current.device());
            List<Path> links = new ArrayList<>(List.of(process.resolve("cwd")));
            BrickFiles.forEachEntry(process.resolve("fd"), links::add);
            for (Path link : links) {
                try {
                    examine(process, link);
                } catch (IOException failed) {
                    broken |=
                            SystemError.ENOTCONN.matches(failed)
                                    || SystemError.EBADFD.matches(failed);
                }
            }
        }

        private void examine(Path process, Path link) throws IOException {
            Path target = Files.readSymbolicLink(link);
            if (!target.isAbsolute()) {
                return; // a socket or a pipe
            }
            // The path of a file on a detached mount lacks the directory, so each file is tried.
            BasicFileAttributes found = attributes(link);
            if (found.isRegularFile() && target.startsWith(directory)) {
                files.add(new OpenFile(link, found.fileKey()));
                outdated |=
                        !covered.isEmpty()
                                && Files.readAllLines(
                                                process.resolve("fdinfo/" + link.getFileName()))
                                        .stream()
                                        .anyMatch(covered::contains);
            }
        }
    }
}
