package io.aplomb.storage.restic;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.FileNodes;
import io.aplomb.storage.program.RawNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The placement of restored files in a directory. They are always produced where no other account
 * can reach them. Not thread-safe.
 *
 * @param work a private, empty directory
 */
public record FileRestore(Supplement supplement, Path work) {
    /**
     * Copies the entries of $1 to $2 with the program $3. rsync sets the owner and mode of a file
     * by its temporary name, so that must be where no other account can replace it. Naming the
     * entries leaves the attributes of the directory itself as they are.
     */
    private static final String COPY =
            """
            set -e; temporary=$2/.aplomb-restore
            rm -rf --one-file-system -- "$temporary"; mkdir -m 700 -- "$temporary"; exec 6<"$temporary/."
            trap 'rm -rf --one-file-system -- "$temporary"' EXIT
            case $(stat -L -c %u:%a /proc/self/fd/6) in "$(id -u)":*700) ;; *) echo "the directory $temporary is not private" >&2; exit 1; esac
            find "$1" -mindepth 1 -maxdepth 1 -fprintf "$1.names" './%P\\0'
            "$3" -arHAX $4 --ignore-times --numeric-ids --no-relative --temp-dir=/proc/self/fd/6 --from0 --files-from="$1.names" --info=progress2 --no-human-readable --outbuf=N "$1/" "$2/" >"$1.progress"
            sync -f "$2"
            """;

    /** The number of bytes in a report of rsync, which begins with a carriage return. */
    private static final Pattern PLACED = Pattern.compile("\\r *(\\d{1,18}) ");

    private static final int TAIL_BYTES = 256;

    /** The work that writes the files. */
    public interface Producer {
        /** Fills an empty private directory, and returns a description of the files. */
        String writeTo(Path directory) throws IOException, InterruptedException;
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
    public String mergePath(Restic restic, String snapshot, GuardedDirectory source, Path path)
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
        Path relative = source.path().relativize(live);
        Path extracted = Files.createDirectory(work.resolve("extracted")).toRealPath();
        FileNodes.removeDefaultAcl(RawNames.bytes(extracted));
        SpaceGuard.run(
                extracted,
                () -> {
                    restic.extractPath(snapshot, supplement, extracted, relative);
                    return "";
                });
        Path saved = extracted.resolve(relative);
        Path savedParent = Objects.requireNonNull(saved.getParent());
        if (!Files.exists(saved, LinkOption.NOFOLLOW_LINKS)
                || !savedParent.toRealPath().equals(savedParent)) {
            throw new IOException("backup %s does not have %s".formatted(snapshot, relative));
        }
        // The saved attributes of the source do not apply to the parent.
        return new FileRestore(new Supplement("", 0, supplement.entries()), work)
                .merge(
                        target,
                        directory -> {
                            Files.move(saved, directory.resolve(saved.getFileName()));
                            return live.toString();
                        });
    }

    /**
     * Copies the files over those of a directory, which is not touched until all have been
     * produced. Its other files stay.
     */
    public String merge(GuardedDirectory target, Producer producer)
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
        SystemPrograms.run(
                prefix,
                "sh",
                "-c",
                COPY,
                "sh",
                copy.toString(),
                live.toString(),
                rsync,
                supplement.holesBytes() > 0 ? "--sparse" : "");
        supplement.applyTop(prefix, live, work);
        return result;
    }
}
