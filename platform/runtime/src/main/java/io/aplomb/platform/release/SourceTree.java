package io.aplomb.platform.release;

import java.io.Closeable;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
    static final String OWN_IGNORE_FILE = ".aplombignore";

    /**
     * The ignore files. Only the first that the top directory has is read. In a working tree, Git's
     * own answer takes the place of the second.
     */
    private static final List<String> IGNORE_FILES = List.of(OWN_IGNORE_FILE, ".gitignore");

    /** The character that stands for bytes which are not UTF-8. */
    private static final String REPLACEMENT = Character.toString(0xFFFD);

    /** An ignore file is read into memory. */
    private static final int MAX_IGNORE_BYTES = 1 << 20;

    /** The receivers of one walk. */
    private record Walk(
            HashCache cache,
            Hashes hashes,
            Consumer<Manifest.Entry> entries,
            Consumer<Path> omitted) {}

    /**
     * The opening of files without following a link. It keeps the last directory open. Not
     * thread-safe.
     */
    static final class Opener implements Closeable {
        private @Nullable SecureDirectoryStream<Path> directory;
        private @Nullable Path directoryPath;

        SeekableByteChannel open(Path file) throws IOException {
            SecureDirectoryStream<Path> parent = directory;
            if (parent == null || !Objects.equals(directoryPath, file.getParent())) {
                close();
                parent = openParent(file);
                directory = parent;
                directoryPath = file.getParent();
            }
            return read(parent, Objects.requireNonNull(file.getFileName()));
        }

        @Override
        public void close() throws IOException {
            if (directory != null) {
                directory.close();
                directory = null;
            }
        }
    }

    /**
     * Reports the entries, and the paths that the ignore file names. A directory comes before its
     * contents, which are sorted.
     */
    void walk(HashCache cache, Consumer<Manifest.Entry> entries, Consumer<Path> omitted)
            throws IOException {
        try (SecureDirectoryStream<Path> parent = openParent(path)) {
            visit(parent, path, IgnoreRules.NONE, new Walk(cache, new Hashes(), entries, omitted));
        } catch (DirectoryIteratorException unreadable) {
            throw new IOException(
                    "cannot read " + path + ": " + unreadable.getMessage(), unreadable);
        }
    }

    /**
     * Opens the directory of a file. Neither the file nor a directory on its path may be a link.
     */
    private static SecureDirectoryStream<Path> openParent(Path file) throws IOException {
        try (DirectoryStream<Path> root = Files.newDirectoryStream(Path.of("/"))) {
            if (!(root instanceof SecureDirectoryStream<Path> secure)) {
                throw new IOException(
                        "this system cannot read a directory without following links");
            }
            return descend(secure, file, 0);
        }
    }

    private static SecureDirectoryStream<Path> descend(
            SecureDirectoryStream<Path> directory, Path file, int depth) throws IOException {
        Path next = file.getName(depth);
        if (attributes(directory, next).isSymbolicLink()) {
            throw new IOException(
                    "/%s is a symbolic link that another account can change; name its target in the platform file"
                            .formatted(file.subpath(0, depth + 1)));
        } else if (depth == file.getNameCount() - 1) {
            return directory.newDirectoryStream(Path.of("."), LinkOption.NOFOLLOW_LINKS);
        }
        try (SecureDirectoryStream<Path> inner =
                directory.newDirectoryStream(next, LinkOption.NOFOLLOW_LINKS)) {
            return descend(inner, file, depth + 1);
        }
    }

    private static SeekableByteChannel read(SecureDirectoryStream<Path> directory, Path name)
            throws IOException {
        return directory.newByteChannel(
                name, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS));
    }

    private static String hash(
            SecureDirectoryStream<Path> directory, Path name, long sizeBytes, Hashes hashes)
            throws IOException {
        try (InputStream in = Channels.newInputStream(read(directory, name))) {
            return hashes.read(in, sizeBytes);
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
        Optional<WorkingTree> tree = WorkingTree.of(path);
        for (String candidate : IGNORE_FILES) {
            if (!candidate.equals(OWN_IGNORE_FILE) && tree.isPresent()) {
                Optional<Set<Path>> ignored = tree.get().ignored();
                if (ignored.isPresent()) {
                    return IgnoreRules.of(ignored.get());
                }
            }
            Path file = path.resolve(candidate);
            if (!children.contains(file)) {
                continue;
            }
            PosixFileAttributes attributes = attributes(top, Path.of(candidate));
            if (!attributes.isRegularFile() || attributes.size() > MAX_IGNORE_BYTES) {
                throw new IOException(file + " must be a regular file of at most 1 MiB");
            }
            try (InputStream in = Channels.newInputStream(read(top, Path.of(candidate)))) {
                return IgnoreRules.parse(
                        file, new String(in.readNBytes(MAX_IGNORE_BYTES), StandardCharsets.UTF_8));
            }
        }
        return IgnoreRules.NONE;
    }

    private void visit(SecureDirectoryStream<Path> parent, Path file, IgnoreRules rules, Walk walk)
            throws IOException {
        Path last = Objects.requireNonNull(file.getFileName());
        Path relative = path.relativize(file);
        Path entry = Path.of(name).resolve(relative);
        String text = entry.toString();
        PosixFileAttributes attributes = attributes(parent, last);
        // The ignore files stay, so that a copy of the release gives the same release again.
        if (rules.ignores(relative, attributes.isDirectory())
                && !IGNORE_FILES.contains(relative.toString())) {
            walk.omitted().accept(entry);
        } else if (text.contains(REPLACEMENT) && !entry.equals(Path.of(text))) {
            throw new IOException("the name of " + file + " is not valid UTF-8; rename it");
        } else if (attributes.isSymbolicLink()) {
            walk.entries()
                    .accept(
                            new Manifest.Entry(
                                    Manifest.Kind.LINK, text, 0, target(file).toString()));
        } else if (attributes.isDirectory()) {
            walk.entries().accept(Manifest.Entry.directory(text));
            try (SecureDirectoryStream<Path> directory =
                    parent.newDirectoryStream(last, LinkOption.NOFOLLOW_LINKS)) {
                List<Path> children = new ArrayList<>();
                directory.forEach(each -> children.add(file.resolve(each.getFileName())));
                children.removeIf(child -> filtered && child.endsWith(".git"));
                IgnoreRules inner =
                        filtered && file.equals(path) ? ignoreRules(directory, children) : rules;
                for (Path each : children.stream().sorted().toList()) {
                    visit(directory, each, inner, walk);
                }
            }
        } else if (attributes.isRegularFile()) {
            boolean executable =
                    attributes.permissions().contains(PosixFilePermission.OWNER_EXECUTE);
            String hash =
                    walk.cache()
                            .hash(
                                    file,
                                    attributes,
                                    () -> hash(parent, last, attributes.size(), walk.hashes()));
            walk.entries()
                    .accept(
                            new Manifest.Entry(
                                    executable ? Manifest.Kind.PROGRAM : Manifest.Kind.FILE,
                                    text,
                                    attributes.size(),
                                    hash));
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
        // This drops a final slash, as the creation of the link will.
        Path target = Path.of(Files.readSymbolicLink(link).toString());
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
