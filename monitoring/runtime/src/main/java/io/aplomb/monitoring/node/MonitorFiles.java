package io.aplomb.monitoring.node;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.AtomicFile.Mode;
import io.aplomb.host.file.AtomicFile.Option;
import io.aplomb.host.file.PrivateFile;
import io.aplomb.monitoring.availability.Ledger;
import io.aplomb.monitoring.availability.LedgerLine;
import io.aplomb.monitoring.watch.MonitorState;
import io.aplomb.monitoring.watch.MonitorStateCodec;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * State directory of the monitoring. {@code availability} is the append-only ledger, {@code
 * measured} holds the time up to which the ledger is valid and is rewritten every few seconds, and
 * {@code memory} holds the service states. Not thread-safe. Other processes may read the files.
 */
public final class MonitorFiles implements Closeable {

    private static final String LEDGER = "availability";
    private static final String MEASURED = "measured";
    private static final String MEMORY = "memory";
    private static final String LOCK = "lock";

    /**
     * Ledger size above which data older than {@link #DETAIL_RETENTION_MS} is compacted into daily
     * summaries.
     */
    private static final long COMPACTION_THRESHOLD_BYTES = 1 << 20;

    /** How long outages are kept with millisecond precision: just over a month. */
    private static final long DETAIL_RETENTION_MS = 35L * 24 * 3_600_000;

    private final Path directory;
    private final FileChannel lock;
    private FileChannel ledger;
    private long nextCompactionBytes = COMPACTION_THRESHOLD_BYTES;

    private MonitorFiles(Path directory, FileChannel lock, FileChannel ledger) {
        this.directory = directory;
        this.lock = lock;
        this.ledger = ledger;
    }

    /**
     * Opens the files for writing. The measurements of a killed predecessor end at its last
     * recorded time.
     *
     * @throws IOException if the files are not writable or another process has locked them
     */
    public static MonitorFiles open(Path directory) throws IOException {
        Files.createDirectories(directory);
        FileChannel lock = PrivateFile.open(directory.resolve(LOCK), StandardOpenOption.WRITE);
        FileLock taken = lock.tryLock();
        if (taken == null) {
            lock.close();
            throw new IOException(
                    directory
                            + ": in use by another aplomb mon; specify another directory with --state");
        }
        long untilMs = measuredMs(directory);
        MonitorFiles files = new MonitorFiles(directory, lock, append(directory));
        if (files.ledger.size() > 0) {
            // Start with a newline, because a line truncated by a crash would corrupt the next
            // one.
            files.write("\n" + new LedgerLine.Ended(untilMs).text());
        }
        return files;
    }

    private static FileChannel append(Path directory) throws IOException {
        return FileChannel.open(
                directory.resolve(LEDGER), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Appends lines and syncs them to disk. */
    void appendLines(List<LedgerLine> lines) throws IOException {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(line.text()));
        write(text.toString());
    }

    private void write(String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            ledger.write(bytes);
        }
        ledger.force(false);
    }

    /** Records that the ledger is valid up to the given time. */
    void markValidUntil(long nowMs) throws IOException {
        // Overwrite in place with a fixed length, so that a reader never sees a partial value.
        Files.writeString(
                directory.resolve(MEASURED),
                "%015d%n".formatted(nowMs),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
    }

    private static long measuredMs(Path directory) throws IOException {
        Path file = directory.resolve(MEASURED);
        String text = Files.exists(file) ? Files.readString(file).strip() : "";
        return text.matches("\\d{15}") ? Long.parseLong(text) : 0;
    }

    /** Returns whether the ledger should be compacted. */
    boolean needsCompaction() throws IOException {
        return ledger.size() > nextCompactionBytes;
    }

    /** Compacts the ledger. The caller must then append the current states again. */
    void compact(long nowMs) throws IOException {
        String compacted = read(directory).compact(nowMs - DETAIL_RETENTION_MS);
        replace(LEDGER, compacted);
        ledger.close();
        ledger = append(directory);
        nextCompactionBytes = Math.max(COMPACTION_THRESHOLD_BYTES, 2 * ledger.size());
    }

    void saveState(MonitorState state) throws IOException {
        replace(MEMORY, MonitorStateCodec.write(state));
    }

    /** Replaces a file atomically. */
    private void replace(String name, String text) throws IOException {
        AtomicFile.write(
                directory.resolve(name),
                text.getBytes(StandardCharsets.UTF_8),
                Mode.DEFAULT,
                Option.NO_DIRECTORY_SYNC);
    }

    /** Returns the state saved by the previous process, or an empty state on the first start. */
    public MonitorState loadState() throws IOException {
        Path file = directory.resolve(MEMORY);
        return Files.exists(file)
                ? MonitorStateCodec.read(Files.readString(file))
                : MonitorState.NONE;
    }

    private static Ledger read(Path directory) throws IOException {
        return Ledger.read(ledger(directory), 0);
    }

    /**
     * Returns the ledger's text for {@link Ledger#read}, even while another process is writing.
     *
     * @return an empty string if there is no ledger
     */
    public static String ledger(Path directory) throws IOException {
        Path file = directory.resolve(LEDGER);
        return Files.exists(file)
                ? Files.readString(file) + "\n" + new LedgerLine.Ended(measuredMs(directory)).text()
                : "";
    }

    @Override
    public void close() throws IOException {
        ledger.close();
        lock.close();
    }
}
