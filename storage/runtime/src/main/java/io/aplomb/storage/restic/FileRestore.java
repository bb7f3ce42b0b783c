package io.aplomb.storage.restic;

import io.aplomb.base.BundledText;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.FileNodes;
import io.aplomb.storage.program.RawNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The placement of restored files in a directory. They are always produced where no other account
 * can reach them. Not thread-safe.
 *
 * @param work a private, empty directory
 * @param keepsNewer whether a file of the target stays if it was modified later than the restored
 *     one
 */
public record FileRestore(Supplement supplement, Path work, boolean keepsNewer) {
    /** The resource that copies the files to their target. It explains its method. */
    private static final String SCRIPT = "place-files.sh";

    /** The number of bytes in a report of rsync, which begins with a carriage return. */
    private static final Pattern PLACED = Pattern.compile("\\r *(\\d{1,18}) ");

    private static final int TAIL_BYTES = 256;

    /** The work that writes the files. */
    public interface Producer {
        /** Fills an empty private directory, and returns a description of the files. */
        String writeTo(Path directory) throws IOException, InterruptedException;
    }

    /** The work that writes one path of a backup. */
    public interface PathProducer {
        /** Writes a relative path and its parents into an empty private directory. */
        void writeTo(Path directory, Path path) throws IOException, InterruptedException;
    }

    /** A way to write files that only some targets have. */
    public interface Stager {
        /**
         * Copies the entries of a private directory to {@code .aplomb-restore/new} in the target,
         * and returns whether it has done so.
         */
        boolean stage(Path directory) throws IOException, InterruptedException;
    }

    /** Prepares a restore that replaces the files of its target. */
    public FileRestore(Supplement supplement, Path work) {
        this(supplement, work, false);
    }

    /** Returns whether a path is an empty directory or does not exist. */
    public static boolean isVacant(Path directory) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return !Files.exists(directory, LinkOption.NOFOLLOW_LINKS);
        }
        // With the dot, a FIFO that has taken the directory's place is an error and does not block.
        try (Stream<Path> entries = Files.list(directory.resolve("."))) {
            return entries.findAny().isEmpty();
        }
    }

    /** Returns the amount that {@link #merge} has copied to its target so far. Thread-safe. */
    public long placedBytes() {
        return stagedBytes() + copiedBytes();
    }

    private long stagedBytes() {
        try (Stream<String> batches = Files.lines(work.resolve("data.staged"))) {
            return batches.filter(line -> line.matches("\\d{1,18}"))
                    .mapToLong(Long::parseLong)
                    .sum();
        } catch (IOException | UncheckedIOException _) {
            return 0;
        }
    }

    private long copiedBytes() {
        Path reports = work.resolve("data.progress");
        try (InputStream in = Files.newInputStream(reports)) {
            in.skipNBytes(Math.max(0, Files.size(reports) - TAIL_BYTES));
            return PLACED.matcher(new String(in.readNBytes(TAIL_BYTES), StandardCharsets.US_ASCII))
                    .results()
                    .mapToLong(report -> Long.parseLong(report.group(1)))
                    .max()
                    .orElse(0);
        } catch (IOException _) {
            return 0;
        }
    }

    /** Writes the files into a vacant directory, directly if root alone controls it. */
    public String fill(GuardedDirectory target, Producer producer)
            throws IOException, InterruptedException {
        target.create();
        if (target.isExposed()) {
            return merge(target, producer);
        }
        Object mode = Files.getAttribute(target.path(), "unix:mode");
        Files.setAttribute(target.path(), "unix:mode", 0700);
        FileNodes.removeDefaultAcl(RawNames.bytes(target.path()));
        String result = producer.writeTo(target.path());
        Files.setAttribute(target.path(), "unix:mode", mode);
        supplement.applyTop(List.of(), target.path(), work);
        return result;
    }

    /**
     * Like {@link #merge}, for one file or directory of a snapshot.
     *
     * @param source the live directory of which the snapshot was made
     * @param path absolute, or relative to the source; its parent must exist
     * @return the absolute path
     */
    public String mergePath(GuardedDirectory source, Path path, PathProducer producer)
            throws IOException, InterruptedException {
        Path live = source.path().resolve(path).normalize();
        Path parent = live.getParent();
        if (parent == null || !parent.startsWith(source.path())) {
            throw new IOException("%s is not below %s".formatted(live, source.path()));
        }
        GuardedDirectory target = GuardedDirectory.of(parent);
        if (!target.path().equals(parent) || !Files.isDirectory(parent)) {
            throw new IOException(
                    "there is no directory %s; restore that path instead".formatted(parent));
        }
        Path saved = extract(source.path().relativize(live), producer);
        // The saved attributes of the source do not apply to the parent.
        return new FileRestore(supplement.withoutTop(), work)
                .merge(
                        target,
                        directory -> {
                            Files.move(saved, directory.resolve(saved.getFileName()));
                            return live.toString();
                        });
    }

    /** Produces one path of a snapshot, and returns its place in the work directory. */
    private Path extract(Path relative, PathProducer producer)
            throws IOException, InterruptedException {
        Path extracted = Files.createDirectory(work.resolve("extracted")).toRealPath();
        FileNodes.removeDefaultAcl(RawNames.bytes(extracted));
        SpaceGuard.run(
                extracted,
                () -> {
                    producer.writeTo(extracted, relative);
                    return "";
                });
        Path saved = extracted.resolve(relative);
        Path savedParent = Objects.requireNonNull(saved.getParent());
        if (!Files.exists(saved, LinkOption.NOFOLLOW_LINKS)
                || !savedParent.toRealPath().equals(savedParent)) {
            throw new IOException("the backup does not have " + relative);
        }
        return saved;
    }

    /**
     * Makes the entries of a directory equal to those in a snapshot. It writes only the files whose
     * contents differ, and deletes those that the snapshot lacks.
     *
     * @param source the live directory of which the snapshot was made
     * @param live that directory, or one below it
     */
    public void replace(GuardedDirectory source, Path live, PathProducer producer)
            throws IOException, InterruptedException {
        GuardedDirectory target = GuardedDirectory.of(live);
        if (!target.path().startsWith(source.path())) {
            throw new IOException("%s is not below %s".formatted(live, source.path()));
        }
        Path saved = extract(source.path().relativize(target.path()), producer);
        if (!Files.isDirectory(saved, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("the backup has no directory " + live);
        }
        Producer entries =
                directory -> {
                    for (Path entry : SystemAccount.current().list(saved)) {
                        Files.move(entry, directory.resolve(entry.getFileName()));
                    }
                    return "";
                };
        String _ =
                new FileRestore(supplement.withoutTop(), work)
                        .place(
                                target,
                                entries,
                                _ -> false,
                                List.of("--delete", "--checksum", "--force"));
    }

    /**
     * Copies the files over those of a directory, which is not touched until all have been
     * produced. Its other files stay.
     */
    public String merge(GuardedDirectory target, Producer producer)
            throws IOException, InterruptedException {
        return merge(target, producer, _ -> false);
    }

    /** Like {@link #merge(GuardedDirectory, Producer)}, with a faster way to write the files. */
    public String merge(GuardedDirectory target, Producer producer, Stager stager)
            throws IOException, InterruptedException {
        return place(target, producer, stager, keepsNewer ? List.of("--update") : List.of());
    }

    private String place(
            GuardedDirectory target, Producer producer, Stager stager, List<String> options)
            throws IOException, InterruptedException {
        String rsync = SystemPrograms.find("rsync", "rsync").toString();
        Path copy = Files.createDirectory(work.resolve("data"));
        FileNodes.removeDefaultAcl(RawNames.bytes(copy));
        String result = producer.writeTo(copy);
        target.create();
        // The copy may give directories to other accounts while rsync is still working in them.
        boolean exposed = target.isExposed() || new GuardedDirectory(copy).isExposed();
        Path live = exposed ? Files.createDirectory(work.resolve("mount")) : target.path();
        List<String> prefix = exposed ? target.mountedAt(live) : List.of();
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "bash",
                                "-c",
                                BundledText.of(FileRestore.class, SCRIPT),
                                "bash",
                                copy.toString(),
                                live.toString(),
                                rsync));
        if (stager.stage(copy)) {
            command.add("--staged");
        }
        command.addAll(options);
        if (supplement.holesBytes() > 0) {
            command.add("--sparse");
        }
        SystemPrograms.run(prefix, command.toArray(String[]::new));
        supplement.applyTop(prefix, live, work);
        return result;
    }
}
