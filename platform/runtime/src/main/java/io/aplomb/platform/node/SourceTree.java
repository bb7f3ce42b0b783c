package io.aplomb.platform.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The local file or directory of which a release is made. It may belong to another account, so no
 * symbolic link is followed: each file is opened relative to its open directory (openat(2)), and a
 * link that appears meanwhile is an error.
 *
 * @param path absolute and normalized
 * @param name its name in the release
 * @param filtered whether {@code .git}, and what the ignore file names, are left out
 */
public record SourceTree(Path path, String name, boolean filtered) {
    private static final String OWN_IGNORE_FILE = ".aplombignore";

    /** The ignore files. Only the first that the top directory has is read. */
    private static final List<String> IGNORE_FILES = List.of(OWN_IGNORE_FILE, ".gitignore");

    /** An ignore file is read into memory. */
    private static final int MAX_IGNORE_BYTES = 1 << 20;

    /** The paths that fit on the line of a warning. */
    private static final int MAX_LISTED = 8;

    /** The receiver of the entries. A directory comes before its contents, which are sorted. */
    interface Visitor {
        void directory(Path entry) throws IOException;

        void file(Path entry, boolean executable, long sizeBytes, InputStream contents)
                throws IOException;

        void link(Path entry, Path target) throws IOException;

        /** Receives an entry that the ignore file names, but not its contents. */
        default void ignored(Path entry) {}
    }

    /** The collector of the entries that cause a warning. */
    private record Findings(List<Path> settings, List<Path> omitted) implements Visitor {
        @Override
        public void directory(Path entry) {}

        @Override
        public void file(Path entry, boolean executable, long sizeBytes, InputStream contents) {
            if (entry.endsWith(".env") || entry.endsWith(".env.local")) {
                settings.add(entry);
            }
        }

        @Override
        public void link(Path entry, Path target) {}

        @Override
        public void ignored(Path entry) {
            omitted.add(entry);
        }
    }

    /**
     * Returns warnings about files that may be copied, or left out, by mistake.
     *
     * @throws IOException if the tree cannot be copied
     */
    public List<String> warnings() throws IOException {
        Findings found = new Findings(new ArrayList<>(), new ArrayList<>());
        walk(found);
        List<String> warnings = new ArrayList<>();
        if (!found.settings().isEmpty()) {
            warnings.add(
                    "the release contains %s; if these are a developer's settings, name the file in %s/%s"
                            .formatted(listed(found.settings()), name, OWN_IGNORE_FILE));
        }
        if (!found.omitted().isEmpty()
                && !Files.exists(path.resolve(OWN_IGNORE_FILE), LinkOption.NOFOLLOW_LINKS)) {
            warnings.add(
                    ".gitignore keeps %s out of the release; to choose what is left out, write %s/%s"
                            .formatted(listed(found.omitted()), name, OWN_IGNORE_FILE));
        }
        return warnings;
    }

    /** Returns whether the release has an existing file, given by its absolute path. */
    public boolean includes(Path file) throws IOException {
        if (!file.startsWith(path)) {
            return false;
        }
        Findings found = new Findings(new ArrayList<>(), new ArrayList<>());
        walk(found);
        return found.omitted().stream()
                .noneMatch(Path.of(name).resolve(path.relativize(file))::startsWith);
    }

    private static String listed(List<Path> entries) {
        String rest =
                entries.size() > MAX_LISTED
                        ? " and %d more".formatted(entries.size() - MAX_LISTED)
                        : "";
        return entries.stream()
                .sorted(Comparator.comparingInt(Path::getNameCount))
                .limit(MAX_LISTED)
                .map(Path::toString)
                .collect(Collectors.joining(", ", "", rest));
    }

    void walk(Visitor visitor) throws IOException {
        try (DirectoryStream<Path> root = Files.newDirectoryStream(Path.of("/"))) {
            if (!(root instanceof SecureDirectoryStream<Path> secure)) {
                throw new IOException(
                        "this system cannot read a directory without following links");
            }
            descend(secure, 0, visitor);
        } catch (DirectoryIteratorException unreadable) {
            throw new IOException(
                    "cannot read " + path + ": " + unreadable.getMessage(), unreadable);
        }
    }

    private void descend(SecureDirectoryStream<Path> directory, int depth, Visitor visitor)
            throws IOException {
        Path next = path.getName(depth);
        if (attributes(directory, next).isSymbolicLink()) {
            throw new IOException(
                    "/%s is a symbolic link that another account can change; name its target in the platform file"
                            .formatted(path.subpath(0, depth + 1)));
        } else if (depth == path.getNameCount() - 1) {
            visit(directory, path, IgnoreRules.NONE, visitor);
        } else {
            try (SecureDirectoryStream<Path> inner =
                    directory.newDirectoryStream(next, LinkOption.NOFOLLOW_LINKS)) {
                descend(inner, depth + 1, visitor);
            }
        }
    }

    private static PosixFileAttributes attributes(SecureDirectoryStream<Path> directory, Path file)
            throws IOException {
        return directory
                .getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .readAttributes();
    }

    private IgnoreRules ignoreRules(SecureDirectoryStream<Path> top, List<Path> children)
            throws IOException {
        for (String candidate : IGNORE_FILES) {
            Path file = path.resolve(candidate);
            if (!children.contains(file)) {
                continue;
            }
            PosixFileAttributes attributes = attributes(top, Path.of(candidate));
            if (!attributes.isRegularFile() || attributes.size() > MAX_IGNORE_BYTES) {
                throw new IOException(file + " must be a regular file of at most 1 MiB");
            }
            try (InputStream in =
                    Channels.newInputStream(
                            top.newByteChannel(
                                    Path.of(candidate),
                                    Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)))) {
                return IgnoreRules.parse(
                        file, new String(in.readNBytes(MAX_IGNORE_BYTES), StandardCharsets.UTF_8));
            }
        }
        return IgnoreRules.NONE;
    }

    private void visit(
            SecureDirectoryStream<Path> parent, Path file, IgnoreRules rules, Visitor visitor)
            throws IOException {
        Path last = Objects.requireNonNull(file.getFileName());
        Path relative = path.relativize(file);
        Path entry = Path.of(name).resolve(relative);
        PosixFileAttributes attributes = attributes(parent, last);
        // The ignore files stay, so that a copy of the release gives the same release again.
        if (rules.ignores(relative, attributes.isDirectory())
                && !IGNORE_FILES.contains(relative.toString())) {
            visitor.ignored(entry);
        } else if (attributes.isSymbolicLink()) {
            visitor.link(entry, target(file));
        } else if (attributes.isDirectory()) {
            visitor.directory(entry);
            try (SecureDirectoryStream<Path> directory =
                    parent.newDirectoryStream(last, LinkOption.NOFOLLOW_LINKS)) {
                List<Path> children = new ArrayList<>();
                directory.forEach(each -> children.add(file.resolve(each.getFileName())));
                children.removeIf(child -> filtered && child.endsWith(".git"));
                IgnoreRules inner =
                        filtered && file.equals(path) ? ignoreRules(directory, children) : rules;
                for (Path each : children.stream().sorted().toList()) {
                    visit(directory, each, inner, visitor);
                }
            }
        } else if (attributes.isRegularFile()) {
            try (SeekableByteChannel contents =
                    parent.newByteChannel(
                            last, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS))) {
                boolean executable =
                        attributes.permissions().contains(PosixFilePermission.OWNER_EXECUTE);
                visitor.file(entry, executable, contents.size(), Channels.newInputStream(contents));
            }
        } else {
            throw new IOException(
                    file + " is not a file, a directory or a symbolic link; remove it");
        }
    }

    /**
     * Returns the target that a link has in the release. An absolute one outside the tree, such as
     * the interpreter of a virtual environment, then names a file of each machine.
     */
    private Path target(Path link) throws IOException {
        Path target = Files.readSymbolicLink(link);
        Path parent = Objects.requireNonNull(link.getParent());
        Path reached = parent.resolve(target).normalize();
        if (!reached.startsWith(path)) {
            if (target.isAbsolute()) {
                return target;
            }
            throw new IOException(
                    "the symbolic link %s leads out of %s, to %s; replace it by a copy"
                            .formatted(link, path, target));
        }
        // The tree has another place on the machines, and may have another name.
        boolean leaves =
                target.isAbsolute()
                        || path.relativize(parent).resolve(target).normalize().startsWith("..");
        return leaves ? Path.of(".").resolve(parent.relativize(reached)) : target;
    }
}
