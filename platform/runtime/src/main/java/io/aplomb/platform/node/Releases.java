package io.aplomb.platform.node;

import io.aplomb.host.file.AtomicFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory in which a machine keeps the copies of applications, by digest. Thread-safe. */
final class Releases {
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{16}");

    private final Path root;

    Releases(Path root) {
        this.root = root;
    }

    private Path path(String digest, String suffix) throws IOException {
        if (!DIGEST.matcher(digest).matches()) {
            throw new IOException("'%s' is not a digest".formatted(digest));
        }
        return root.resolve(digest + suffix);
    }

    /** Adds bytes to an archive. The offset 0 begins it again. */
    synchronized void append(String digest, long offset, byte[] bytes) throws IOException {
        Path archive = path(digest, ".archive");
        LocalSystem.createRootDirectory(root);
        if (offset == 0) {
            AtomicFile.write(archive, bytes, AtomicFile.Mode.PRIVATE, AtomicFile.Option.NO_SYNC);
        } else if (Files.size(archive) == offset) {
            Files.write(archive, bytes, StandardOpenOption.APPEND);
        } else {
            throw new IOException("a part of the copy is missing");
        }
    }

    /** Verifies a complete archive, and turns it into the directory of its digest. */
    synchronized void unpack(String digest) throws IOException {
        Path archive = path(digest, ".archive");
        Path partial = path(digest, ".partial");
        try {
            if (!Archive.digestOfArchive(archive).equals(digest)) {
                throw new IOException("the files have changed while they were being copied");
            }
            delete(partial);
            Files.createDirectory(
                    partial,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
            try (InputStream in = new BufferedInputStream(Files.newInputStream(archive))) {
                Archive.extract(in, partial);
            }
            delete(path(digest, ""));
            AtomicFile.rename(partial, path(digest, ""));
        } finally {
            delete(archive);
        }
    }

    /**
     * Removes the other releases, the remains of interrupted copies, and copies that all can read.
     */
    synchronized void prune(Set<String> kept) throws IOException {
        if (!Files.isDirectory(root)) {
            return;
        }
        List<Path> all;
        try (Stream<Path> listing = Files.list(root)) {
            all = listing.toList();
        }
        for (Path each : all) {
            String name = root.relativize(each).toString();
            if (DIGEST.matcher(name).lookingAt() && (!kept.contains(name) || isPublic(each))) {
                // Under its digest, a release is complete or absent.
                Path doomed = each.resolveSibling(name + ".removed");
                delete(doomed);
                if (Files.exists(each)) {
                    delete(Files.move(each, doomed));
                }
            }
        }
    }

    private static boolean isPublic(Path release) throws IOException {
        return Files.getPosixFilePermissions(release).contains(PosixFilePermission.OTHERS_EXECUTE);
    }

    private static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> all = Files.walk(tree)) {
                for (Path each : all.toList().reversed()) {
                    Files.delete(each);
                }
            }
        }
    }
}
