package io.aplomb.storage.gluster;

import io.aplomb.storage.program.FixedPath;
import io.aplomb.storage.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The setting with which a brick flushes a creation, a rename or a deletion before it answers. The
 * mounts make only the contents durable, so a power failure could undo the rename that has put an
 * upload into its place.
 *
 * <p>The setting is the attribute {@code D} of each directory (chattr(1)), which new directories
 * inherit. Gluster's own directory does without it, because each write changes its index. XFS has
 * no such attribute, and needs a mount option.
 */
public final class DurableNames {
    private static final Duration WALK_LIMIT = Duration.ofDays(1);

    private DurableNames() {}

    /** Returns what the administrator must change before a directory can hold a durable brick. */
    public static Optional<String> obstacle(Path directory)
            throws IOException, InterruptedException {
        if (!Files.getFileStore(directory).type().equals("xfs")) {
            return Optional.empty();
        }
        String options =
                Program.FINDMNT
                        .attempt(List.of("-no", "OPTIONS", "--target", directory.toString()))
                        .output();
        return Collections.disjoint(
                        List.of(options.split("[,\\s]")), List.of("dirsync", "sync", "wsync"))
                ? Optional.of(
                        "%s is on XFS without the option dirsync, so a power failure can undo a rename; add that option to /etc/fstab, or for the root disk rootflags=dirsync to the kernel's command line, and mount the disk again or reboot"
                                .formatted(directory))
                : Optional.empty();
    }

    /**
     * Sets the attribute of all directories of a brick, unless that has been done. The brick may be
     * in use.
     *
     * @throws IOException also if the file system has no such attribute
     */
    public static void ensure(Path brick) throws IOException, InterruptedException {
        Path done = mark(brick);
        if (Files.exists(done) || Files.getFileStore(brick).type().equals("xfs")) {
            return;
        }
        FixedPath.require(brick);
        Program.CHATTR.run("+D", brick.toString());
        // With -execdir, a link that a client makes meanwhile cannot lead chattr elsewhere. Each
        // directory has the attribute before it is listed, so that no new one is missed.
        Program.FIND.run(
                WALK_LIMIT,
                brick + "/",
                "-ignore_readdir_race",
                "-xdev",
                "-mindepth",
                "1",
                "-type",
                "d",
                "(",
                "-samefile",
                brick.resolve(".glusterfs").toString(),
                "-prune",
                "-o",
                "-execdir",
                Program.CHATTR.path().orElseThrow().toString(),
                "-f",
                "+D",
                "{}",
                ";",
                ")");
        Files.createFile(done);
    }

    /** A copy of the brick lacks the attributes, and has another inode. */
    private static Path mark(Path brick) throws IOException {
        return brick.resolve(".glusterfs/aplomb-dirsync-" + Files.getAttribute(brick, "unix:ino"));
    }

    /**
     * Like {@link #ensure}, but faster, for a future brick or a future part of one, which only root
     * can reach. A file system without the attribute is no error, as for a brick in use.
     */
    public static void prepare(Path tree) throws IOException, InterruptedException {
        Path internal = new BrickFiles(tree).internal();
        if (Program.CHATTR.attempt(List.of("+D", tree.toString())).status() != 0) {
            return;
        }
        boolean isBrick = Files.exists(internal);
        List<String> arguments = new ArrayList<>(List.of(tree.toString(), "-type", "d"));
        if (isBrick) {
            arguments.addAll(
                    List.of("-samefile", internal.toString(), "-prune", "-o", "-type", "d"));
        }
        String chattr = Program.CHATTR.path().orElseThrow().toString();
        arguments.addAll(List.of("-exec", chattr, "+D", "{}", "+"));
        Program.FIND.run(WALK_LIMIT, arguments.toArray(String[]::new));
        if (isBrick) {
            Files.createFile(mark(tree));
        }
    }
}
