package io.aplomb.cluster.agent;

import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Immutable snapshot of the mount table ({@code /proc/self/mountinfo}, proc(5)).
 *
 * @param all the entries in mount order
 */
public record Mounts(List<Mount> all) {

    private static final int ID_FIELDS = 6;
    private static final int DIRECTORY_FIELD = 4;
    private static final int OPTIONS_FIELD = 5;

    /** Several checks read the table every second, and it rarely changes. */
    private static volatile @Nullable Parsed lastRead;

    private record Parsed(String table, Mounts mounts) {}

    /** Copies the list. */
    public Mounts {
        all = List.copyOf(all);
    }

    /**
     * One entry of the mount table.
     *
     * @param parent the id of the mount that contains the mount point
     * @param device the major and minor number of the file system
     */
    public record Mount(
            Path directory,
            String type,
            String source,
            int id,
            int parent,
            String device,
            boolean readOnly) {}

    /** Reads the table of this process. */
    public static Mounts read() throws IOException {
        return read(Path.of("/proc/self"));
    }

    /** Reads the table of the process that has a directory in {@code /proc}. */
    public static Mounts read(Path process) throws IOException {
        String table =
                new String(
                        Files.readAllBytes(process.resolve("mountinfo")), StandardCharsets.UTF_8);
        Parsed known = lastRead;
        if (known == null || !known.table().equals(table)) {
            known = new Parsed(table, parseTable(table));
            lastRead = known;
        }
        return known.mounts();
    }

    private static Mounts parseTable(String table) {
        List<Mount> mounts = new ArrayList<>();
        for (String line : table.split("\n", -1)) {
            try {
                parse(line).ifPresent(mounts::add);
            } catch (InvalidPathException _) {
                // Any user can mount FUSE on a name that cannot be decoded. No resource has such a
                // name.
            }
        }
        return new Mounts(mounts);
    }

    /** Parses a line: six fixed fields, optional fields, a hyphen, the type and the source. */
    static Optional<Mount> parse(String line) {
        String[] fields = line.split(" ", -1);
        int hyphen = ID_FIELDS;
        while (hyphen < fields.length && !fields[hyphen].equals("-")) {
            hyphen++;
        }
        if (hyphen + 2 >= fields.length) {
            return Optional.empty();
        }
        return Optional.of(
                new Mount(
                        Path.of(unescaped(fields[DIRECTORY_FIELD])),
                        fields[hyphen + 1],
                        unescaped(fields[hyphen + 2]),
                        Integer.parseInt(fields[0]),
                        Integer.parseInt(fields[1]),
                        fields[2],
                        fields[OPTIONS_FIELD].startsWith("ro")));
    }

    /**
     * Decodes escapes. The kernel writes spaces and similar characters as a backslash and three
     * octal digits.
     */
    private static String unescaped(String field) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < field.length(); i++) {
            char c = field.charAt(i);
            if (c == '\\' && i + 3 < field.length()) {
                out.append((char) Integer.parseInt(field.substring(i + 1, i + 4), 8));
                i += 3;
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    /** Returns the topmost mount on a directory. */
    public Optional<Mount> at(Path directory) {
        return all.reversed().stream()
                .filter(mount -> mount.directory().equals(directory.normalize()))
                .findFirst();
    }

    /** Returns the topmost mount on the nearest of a path and its ancestors that has one. */
    public Optional<Mount> containing(Path path) {
        return all.reversed().stream()
                .filter(mount -> path.startsWith(mount.directory()))
                .max(Comparator.comparingInt(mount -> mount.directory().getNameCount()));
    }

    /** Returns whether a read-only mount covers a directory of its own file system. */
    public boolean hasReadOnlyBindAt(Path directory) {
        return at(directory).filter(Mount::readOnly).stream()
                .anyMatch(top ->
                        all.stream()
                                .anyMatch(each ->
                                        each.id() == top.parent()
                                                && each.device().equals(top.device())));
    }

    /** Returns the mounts on and below a directory, in mount order. */
    public List<Mount> under(Path directory) {
        return all.stream()
                .filter(mount -> mount.directory().startsWith(directory.normalize()))
                .toList();
    }

    /**
     * Returns the processes that have a file of the mount open or mapped, or have their working
     * directory, root or executable on it.
     */
    public static Set<Integer> users(Mount mount) throws IOException {
        Set<Integer> users = new HashSet<>();
        int self = Math.toIntExact(ProcessHandle.current().pid());
        for (int pid : ProcessTable.pids()) {
            if (pid > 1 && pid != self && uses(pid, mount.directory())) {
                users.add(pid);
            }
        }
        return users;
    }

    private static boolean uses(int pid, Path directory) {
        Path process = Path.of("/proc", Integer.toString(pid));
        for (String link : new String[] {"cwd", "root", "exe"}) {
            if (pointsInto(process.resolve(link), directory)) {
                return true;
            }
        }
        return anyPointsInto(process.resolve("fd"), directory)
                || anyPointsInto(process.resolve("map_files"), directory);
    }

    private static boolean anyPointsInto(Path links, Path directory) {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(links)) {
            for (Path link : all) {
                if (pointsInto(link, directory)) {
                    return true;
                }
            }
            return false;
        } catch (IOException gone) {
            return false;
        }
    }

    private static boolean pointsInto(Path link, Path directory) {
        try {
            return Files.readSymbolicLink(link).startsWith(directory);
        } catch (IOException gone) {
            return false;
        }
    }
}
