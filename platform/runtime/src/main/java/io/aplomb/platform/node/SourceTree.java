package io.aplomb.platform.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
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
import java.util.Set;

/**
 * The local file or directory of which a release is made. It may belong to another account, so no
 * symbolic link is followed: each file is opened relative to its open directory (openat(2)), and a
 * link that appears meanwhile is an error.
 *
 * @param path absolute and normalized
 * @param name its name in the release
 */
public record SourceTree(Path path, String name) {
    /** The receiver of the entries. A directory comes before its contents, which are sorted. */
    interface Visitor {
        void directory(Path entry) throws IOException;

        void file(Path entry, boolean executable, long sizeBytes, InputStream contents)
                throws IOException;

        void link(Path entry, Path target) throws IOException;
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
            visit(directory, path, visitor);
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

    private void visit(SecureDirectoryStream<Path> parent, Path file, Visitor visitor)
            throws IOException {
        Path last = Objects.requireNonNull(file.getFileName());
        Path entry = Path.of(name).resolve(path.relativize(file));
        PosixFileAttributes attributes = attributes(parent, last);
        if (attributes.isSymbolicLink()) {
            visitor.link(entry, target(file));
        } else if (attributes.isDirectory()) {
            visitor.directory(entry);
            try (SecureDirectoryStream<Path> directory =
                    parent.newDirectoryStream(last, LinkOption.NOFOLLOW_LINKS)) {
                List<Path> children = new ArrayList<>();
                directory.forEach(each -> children.add(file.resolve(each.getFileName())));
                for (Path each : children.stream().sorted().toList()) {
                    visit(directory, each, visitor);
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
