package io.aplomb.storage.restic;

import io.aplomb.base.BundledText;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.storage.backup.Snapshot;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The snapshots whose only file is the output of a database's backup program. Not thread-safe.
 *
 * <p>Such a dump can be compressed with the program zstd before restic reads it, and its name then
 * ends with {@code .zst}. restic's own compressor needs about four times the processor time, and
 * restic hashes the data before it compresses it. See {@code docs/internals/storage.md}.
 */
public record Dumps(Restic restic) {
    private static final String ZSTD = "zstd";
    private static final String SUFFIX = ".zst";
    private static final String COMPRESS = BundledText.script(Dumps.class, "compress-output.sh");
    private static final String DECOMPRESS = BundledText.script(Dumps.class, "decompress-input.sh");

    /** The temporary file in which dd reports the number of bytes that zstd has received. */
    private static final String COUNTER = "counter";

    /** The beginning of a report, which follows a carriage return unless it is the last. */
    private static final Pattern COUNT = Pattern.compile("[\\r\\n](\\d{1,18}) bytes? ");

    /** Keeps the keys of the repository from the database's account. */
    private static final List<String> WITHOUT_SECRETS =
            List.of(
                    "env",
                    "--unset=RESTIC_PASSWORD",
                    "--unset=RESTIC_REPOSITORY",
                    "--unset=AWS_ACCESS_KEY_ID",
                    "--unset=AWS_SECRET_ACCESS_KEY");

    /** Returns whether this machine has the program for {@link #storeCompressed}. */
    public static boolean hasZstd() {
        return ProcessRunner.find(ZSTD, SystemPrograms.SEARCH_PATH).isPresent();
    }

    /** Stores the output of a program. If that fails, restic may still write a snapshot. */
    public Restic.Stored store(BackupEngine.Dump dump, Map<String, String> tags)
            throws IOException, InterruptedException {
        return store(
                dump.command(),
                dump.environment(),
                restic.backup(tags, List.of("--stdin", "--stdin-filename=" + dump.fileName())));
    }

    /** Like {@link #store}, through zstd. The result has the uncompressed size. */
    public Restic.Stored storeCompressed(BackupEngine.Dump dump, Map<String, String> tags)
            throws IOException, InterruptedException {
        Path counter = restic.file(COUNTER);
        List<String> arguments =
                List.of(
                        "--stdin",
                        "--stdin-filename=" + dump.fileName() + SUFFIX,
                        "--compression=off");
        List<String> filter = List.of("bash", "-c", COMPRESS, "bash", counter.toString());
        Restic.Stored stored =
                store(
                        concat(filter, dump.command()),
                        dump.environment(),
                        restic.backup(tags, arguments));
        long bytes =
                uncompressedBytes().orElseThrow(() -> new IOException("dd has reported no size"));
        return new Restic.Stored(stored.snapshot(), stored.files(), bytes, 0);
    }

    private Restic.Stored store(
            List<String> producer, Map<String, String> variables, List<String> backup)
            throws IOException, InterruptedException {
        restic.pipe(concat(WITHOUT_SECRETS, producer), backup, variables);
        return Restic.summary(restic.tail("output"));
    }

    /** Returns the amount that {@link #storeCompressed} has read so far. For any thread. */
    OptionalLong uncompressedBytes() throws IOException {
        try {
            return COUNT.matcher(restic.tail(COUNTER))
                    .results()
                    .mapToLong(each -> Long.parseLong(each.group(1)))
                    .max();
        } catch (NoSuchFileException _) {
            return OptionalLong.empty();
        }
    }

    /** Passes a stored dump to a program, as the database's program has written it. */
    public void feed(Snapshot snapshot, List<String> consumer)
            throws IOException, InterruptedException {
        String path = snapshot.paths().getFirst();
        boolean compressed = path.endsWith(SUFFIX);
        if (compressed && !hasZstd()) {
            throw new IOException(SystemPrograms.notInstalled(ZSTD, ZSTD));
        }
        List<String> filter = compressed ? List.of("bash", "-c", DECOMPRESS, "bash") : List.of();
        restic.pipe(
                restic.command("dump", "--no-lock", snapshot.id(), path),
                concat(WITHOUT_SECRETS, concat(filter, consumer)),
                Map.of());
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
