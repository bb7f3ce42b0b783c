package io.aplomb.monitoring.node;

import io.aplomb.monitoring.availability.Ledger;
import io.aplomb.monitoring.availability.LedgerLine;
import io.aplomb.monitoring.watch.Memory;
import io.aplomb.monitoring.watch.MemoryText;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** State directory of the monitoring. {@code availability} is the append-only ledger, {@code measured} holds the time up to which the ledger is valid and is rewritten every few seconds, and {@code memory} holds the service states. Not thread-safe. Other processes may read the files. */
public final class MonitorFiles implements Closeable {

    private static final String LEDGER = "availability";
    private static final String MEASURED = "measured";
    private static final String MEMORY = "memory";
    private static final String LOCK = "lock";

    /** Ledger size above which data older than {@link #KEPT_MS} is compacted into daily summaries. */
    private static final long LARGEST_LEDGER = 1 << 20;

    /** How long outages are kept with millisecond precision: just over a month. */
    private static final long KEPT_MS = 35L * 24 * 3_600_000;

    private final Path folder;
    private final FileChannel lock;
    private FileChannel ledger;
    private long nextFoldBytes = LARGEST_LEDGER;

    private MonitorFiles(Path folder, FileChannel lock, FileChannel ledger) {
        this.folder = folder;
        this.lock = lock;
        this.ledger = ledger;
    }

    /** Opens the files for writing. The measurements of a killed predecessor end at its last recorded time. @throws IOException if the files are not writable or another process has locked them */
    public static MonitorFiles open(Path folder) throws IOException {
        Files.createDirectories(folder);
        FileChannel lock =
                FileChannel.open(
                        folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock taken = lock.tryLock();
        if (taken == null) {
            lock.close();
            throw new IOException(
                    folder + ": in use by another aplomb mon; specify another directory with --state");
        }
        long untilMs = measuredMs(folder);
        MonitorFiles files = new MonitorFiles(folder, lock, append(folder));
        if (files.ledger.size() > 0) {
            // Start with a newline, because a line truncated by a crash would corrupt the next
            // one.
            files.write("\n" + new LedgerLine.Ended(untilMs).text());
        }
        return files;
    }

    private static FileChannel append(Path folder) throws IOException {
        return FileChannel.open(
                folder.resolve(LEDGER), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Appends lines and syncs them to disk. */
    void note(List<LedgerLine> lines) throws IOException {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(line.text()));
        write(text.toString());
    }

    private void write(String text) throws IOException {
        ByteBuffer octets = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (octets.hasRemaining()) {
            int _ = ledger.write(octets);
        }
        ledger.force(false);
    }

    /** Records that the ledger is valid up to the given time. */
    void measured(long nowMs) throws IOException {
        // Overwrite in place with a fixed length, so that a reader never sees a partial value.
        var _ =
                Files.writeString(
                        folder.resolve(MEASURED),
                        "%015d%n".formatted(nowMs),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
    }

    private static long measuredMs(Path folder) throws IOException {
        Path file = folder.resolve(MEASURED);
        String text = Files.exists(file) ? Files.readString(file).strip() : "";
        return text.matches("\\d{15}") ? Long.parseLong(text) : 0;
    }

    /** Returns whether the ledger should be compacted. */
    boolean isLarge() throws IOException {
        return ledger.size() > nextFoldBytes;
    }

    /** Compacts the ledger. The caller must then append the current states again. */
    void sumUp(long nowMs) throws IOException {
        String summed = read(folder).summed(nowMs - KEPT_MS);
        replace(LEDGER, summed);
        ledger.close();
        ledger = append(folder);
        nextFoldBytes = Math.max(LARGEST_LEDGER, 2 * ledger.size());
    }

    void remember(Memory memory) throws IOException {
        replace(MEMORY, MemoryText.write(memory));
    }

    /** Replaces a file atomically. */
    private void replace(String name, String text) throws IOException {
        Path draft = folder.resolve(name + ".new");
        try (FileChannel out =
                FileChannel.open(
                        draft,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            ByteBuffer octets = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (octets.hasRemaining()) {
                int _ = out.write(octets);
            }
            out.force(true);
        }
        var _ =
                Files.move(
                        draft,
                        folder.resolve(name),
                        StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns the state saved by the previous process, or an empty state on the first start. */
    public Memory memory() throws IOException {
        Path file = folder.resolve(MEMORY);
        return Files.exists(file) ? MemoryText.read(Files.readString(file)) : Memory.NONE;
    }

    private static Ledger read(Path folder) throws IOException {
        return Ledger.read(ledger(folder), 0);
    }

    /** Returns the ledger's text for {@link Ledger#read}, even while another process is writing. @return an empty string if there is no ledger */
    public static String ledger(Path folder) throws IOException {
        Path file = folder.resolve(LEDGER);
        return Files.exists(file)
                ? Files.readString(file) + "\n" + new LedgerLine.Ended(measuredMs(folder)).text()
                : "";
    }

    @Override
    public void close() throws IOException {
        ledger.close();
        lock.close();
    }
}
