package io.aplomb.console.audit;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import io.aplomb.console.access.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Audit log with one JSON object per line, synced to disk before the audited action starts. {@code
 * audit.log} is the current file; when full, it is rotated to {@code audit.log.1}, and so on. The
 * console and its command line may write concurrently. Thread-safe.
 */
public final class AuditLog {

    private static final String FILE = "audit.log";
    private static final String LOCK_FILE = "audit.lock";
    private static final int KEPT_FILES = 10;

    /** About 50,000 lines. */
    static final int FILE_BYTES = 10 * 1024 * 1024;

    /** Client-supplied text is truncated to this length. */
    private static final int MAX_TEXT_CHARS = 1_000;

    private static final int IDS_PER_MS = 1_000;

    private final Path directory;
    private final int fileBytes;
    private final OtherLogs others;
    private final Gson gson = new GsonBuilder().disableHtmlEscaping().create();

    /**
     * Random per process, so that entries written by two processes in the same millisecond are
     * unlikely to share an ID.
     */
    private final int idOffset = ThreadLocalRandom.current().nextInt(IDS_PER_MS);

    private long lastId;

    /** The author of an action; see {@link AuditEntry} for the components. */
    public record Author(String name, String role, String from) {}

    /** The logs of the cluster's other machines. */
    public interface OtherLogs {
        /** Returns the latest entries of each machine that answers, in any order. */
        List<AuditEntry> newest(int count);
    }

    /** Opens or creates the log of a cluster's machine. */
    public AuditLog(Path directory, OtherLogs others) throws IOException {
        this(directory, FILE_BYTES, others);
    }

    /** Opens or creates the log in an existing directory. */
    public AuditLog(Path directory) throws IOException {
        this(directory, FILE_BYTES);
    }

    /** Opens the log with a custom rotation size. */
    AuditLog(Path directory, int fileBytes) throws IOException {
        this(directory, fileBytes, _ -> List.of());
    }

    private AuditLog(Path directory, int fileBytes, OtherLogs others) throws IOException {
        this.others = others;
        this.directory = directory;
        this.fileBytes = fileBytes;
        PrivateFiles.ensureFile(file(0)); // Fail early if the log cannot be created.
    }

    /** Returns the end of the last complete line; a power failure may have left a partial one. */
    private static long end(FileChannel channel) throws IOException {
        ByteBuffer b = ByteBuffer.allocate(1);
        long end = channel.size();
        while (end > 0) {
            b.clear();
            if (channel.read(b, end - 1) == 1 && b.get(0) == '\n') {
                break;
            }
            end--;
        }
        return end;
    }

    /**
     * Records that an action is about to start. The caller must not perform it if this method
     * throws.
     */
    public AuditEntry begin(Author author, long atMs, String what) throws IOException {
        return record(author, atMs, what, AuditEntry.BEGUN);
    }

    /** Records an action together with its outcome. */
    public synchronized AuditEntry record(Author author, long atMs, String what, String outcome)
            throws IOException {
        lastId = Math.max(lastId + 1, atMs * IDS_PER_MS + idOffset);
        AuditEntry entry =
                new AuditEntry(
                        lastId,
                        atMs,
                        author.name(),
                        author.role(),
                        author.from(),
                        truncated(what),
                        truncated(outcome));
        write(entry);
        return entry;
    }

    /** Records the outcome of an action. */
    public synchronized void end(AuditEntry entry, String outcome) throws IOException {
        write(entry.ended(truncated(outcome)));
    }

    /** Like {@link #newest}, with the entries of the other machines. */
    public List<AuditEntry> newestOfCluster(int count) throws IOException {
        return Stream.concat(newest(count).stream(), others.newest(count).stream())
                .sorted(Comparator.comparingLong(AuditEntry::id).reversed())
                .limit(count)
                .toList();
    }

    /** Returns the latest entries, newest first, each with its latest outcome. */
    public synchronized List<AuditEntry> newest(int count) throws IOException {
        Map<Long, AuditEntry> entries = new LinkedHashMap<>();
        for (int number = 0; number <= KEPT_FILES && entries.size() < count; number++) {
            Path file = file(number);
            if (!Files.exists(file)) {
                break;
            }
            // Not readAllLines: a power failure may have left a truncated character.
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            List<String> lines = text.lines().toList();
            for (String line : lines.reversed()) {
                AuditEntry entry = read(line);
                if (entry != null && entries.size() < count) {
                    // In reverse order, the final line is seen first.
                    entries.putIfAbsent(entry.id(), entry);
                }
            }
        }
        List<AuditEntry> sorted = new ArrayList<>(entries.values());
        sorted.sort((one, other) -> Long.compare(other.id(), one.id()));
        return sorted;
    }

    /** Parses a line. Returns null if a power failure truncated it. */
    private @Nullable AuditEntry read(String line) {
        try {
            return gson.fromJson(line, AuditEntry.class);
        } catch (JsonParseException broken) {
            return null;
        }
    }

    private void write(AuditEntry entry) throws IOException {
        ByteBuffer line = StandardCharsets.UTF_8.encode(gson.toJson(entry) + "\n");
        try (FileChannel _ = PrivateFiles.lock(directory.resolve(LOCK_FILE))) {
            if (Files.exists(file(0)) && Files.size(file(0)) + line.remaining() > fileBytes) {
                rotate();
            }
            Path file = PrivateFiles.ensureFile(file(0));
            try (FileChannel log =
                    FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                append(log, line);
            }
        }
    }

    /**
     * Appends after the last complete line, discarding any partial line left by a power failure or
     * a full disk.
     */
    private static void append(FileChannel log, ByteBuffer line) throws IOException {
        long end = end(log);
        log.truncate(end).position(end);
        while (line.hasRemaining()) {
            log.write(line);
        }
        log.force(false);
    }

    private void rotate() throws IOException {
        for (int number = KEPT_FILES - 1; number >= 0; number--) {
            if (Files.exists(file(number))) {
                Files.move(file(number), file(number + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private Path file(int number) {
        return directory.resolve(number == 0 ? FILE : FILE + "." + number);
    }

    private static String truncated(String text) {
        return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "...";
    }
}
