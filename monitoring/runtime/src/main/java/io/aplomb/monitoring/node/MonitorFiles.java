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

/**
 * What the monitoring keeps: {@code availability}, a ledger that only grows; {@code measured}, the
 * moment until which it is true, written anew every few seconds; {@code memory}. For one thread;
 * anybody may read.
 */
public final class MonitorFiles implements Closeable {

    private static final String LEDGER = "availability";
    private static final String MEASURED = "measured";
    private static final String MEMORY = "memory";
    private static final String LOCK = "lock";

    /** Then what is older than {@link #KEPT_MS} is summed up by days. */
    private static final long LARGEST_LEDGER = 1 << 20;

    /** A month, with every outage to the millisecond. */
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

    /**
     * Opens them to write. What was measured by a process that was killed ends where it said so
     * last.
     *
     * @throws IOException where they cannot be written, or another process does
     */
    public static MonitorFiles open(Path folder) throws IOException {
        Files.createDirectories(folder);
        FileChannel lock =
                FileChannel.open(
                        folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock taken = lock.tryLock();
        if (taken == null) {
            lock.close();
            throw new IOException(
                    folder + ": another aplomb mon writes there; name another folder with --state");
        }
        long untilMs = measuredMs(folder);
        MonitorFiles files = new MonitorFiles(folder, lock, append(folder));
        if (files.ledger.size() > 0) {
            // a line that a crash has cut off would spoil the next one
            files.write("\n" + new LedgerLine.Ended(untilMs).text());
        }
        return files;
    }

    private static FileChannel append(Path folder) throws IOException {
        return FileChannel.open(
                folder.resolve(LEDGER), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Writes lines, and has them on the disk when it returns. */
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

    /** Says that all is as it was noted last, until now. */
    void measured(long nowMs) throws IOException {
        // as long as it was before, so that a reader never sees half of it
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

    /** Whether the ledger is large enough to sum up what is long past. */
    boolean isLarge() throws IOException {
        return ledger.size() > nextFoldBytes;
    }

    /** Sums it up. What is measured now is to be noted again. */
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

    /** The old one or the new one, whatever happens meanwhile. */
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

    /** What was known when the last process ended; nothing for the first one. */
    public Memory memory() throws IOException {
        Path file = folder.resolve(MEMORY);
        return Files.exists(file) ? MemoryText.read(Files.readString(file)) : Memory.NONE;
    }

    private static Ledger read(Path folder) throws IOException {
        return Ledger.read(ledger(folder), 0);
    }

    /**
     * What was measured until now, for {@link Ledger#read}, while somebody writes or not.
     *
     * @return empty where nothing was
     */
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
