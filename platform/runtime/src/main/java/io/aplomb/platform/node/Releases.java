package io.aplomb.platform.node;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Build;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory in which a machine keeps the copies of applications, by digest. Thread-safe. */
final class Releases {
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{16}");

    private static final int DELETE_LIMIT_S = 120;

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

    /** Creates the empty directory of a build, which belongs to the application's account. */
    synchronized void beginBuild(Artifact result) throws IOException {
        Path release = path(result.digest(), "");
        SystemAccount account = SystemAccount.named(result.reader());
        LocalSystem.createRootDirectory(root);
        delete(release);
        Files.createDirectory(release);
        Files.setPosixFilePermissions(release, PosixFilePermissions.fromString("rwxr-x---"));
        if (account.switched()) {
            Files.setAttribute(release, "unix:gid", account.gid());
        }
        account.createDirectory(release.resolve(result.name()), "rwxr-xr-x");
    }

    /** Marks a build as complete. */
    synchronized void endBuild(String digest) throws IOException {
        AtomicFile.write(
                path(digest, "").resolve(Build.MARKER), new byte[0], AtomicFile.Mode.PRIVATE);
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
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            SystemAccount owner = SystemAccount.withId((int) Files.getAttribute(tree, "unix:uid"));
            if (owner.switched()) {
                empty(tree, owner);
            } else {
                for (Path each : owner.list(tree)) {
                    delete(each);
                }
            }
        }
        Files.deleteIfExists(tree);
    }

    /**
     * Empties a build's directory as its owner. Some tools leave directories that are read-only.
     */
    private static void empty(Path directory, SystemAccount owner) throws IOException {
        List<String> command = new ArrayList<>(owner.commandPrefix());
        command.addAll(
                List.of(
                        "/bin/sh",
                        "-c",
                        "chmod -R u+rwX \"$0\"; find \"$0\" -mindepth 1 -delete",
                        directory.toString()));
        try {
            var _ =
                    new ProcessRunner(command)
                            .directory("/")
                            .environment(Map.of("PATH", SystemPrograms.SEARCH_PATH))
                            .run(DELETE_LIMIT_S, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(
                    "the removal of %s was interrupted".formatted(directory), interrupted);
        }
    }
}
