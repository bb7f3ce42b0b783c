package io.aplomb.host.events;

import io.aplomb.host.file.PrivateFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event log made of two alternating files: when the current one is full, the other is truncated
 * and reused. Both are opened at the start, so that a process can keep writing after it drops
 * privileges. Not thread-safe.
 *
 * <p>A lock on a third file excludes other processes. Nothing else in this process may open that
 * file, because closing it would release the lock (fcntl(2)).
 */
final class EventFile implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.events");

    /** The size limit per file: a few thousand events. */
    static final long MAX_BYTES = 1 << 20;

    /** The limit on processes of one component that share a directory. */
    private static final int MAX_PROCESSES = 64;

    static final String SUFFIX = ".events.jsonl";

    private final FileChannel lock;
    private final List<FileChannel> files;
    private int current;
    private boolean partialLine;

    /**
     * @param current the index of the file written last
     */
    private EventFile(FileChannel lock, List<FileChannel> files, int current) {
        this.lock = lock;
        this.files = files;
        this.current = current;
    }

    /**
     * Opens the first free pair of files for a component.
     *
     * @throws IOException if the directory cannot be created or written, or all pairs are taken
     */
    static EventFile open(Path directory, String component) throws IOException {
        Files.createDirectories(directory);
        for (int i = 1; i <= MAX_PROCESSES; i++) {
            String name = i == 1 ? component : component + '-' + i;
            FileChannel lock = locked(directory.resolve(name + ".lock"));
            if (lock != null) {
                Path first = directory.resolve(name + ".1" + SUFFIX);
                Path second = directory.resolve(name + ".2" + SUFFIX);
                List<FileChannel> files = List.of(append(first), append(second));
                int newer =
                        Files.getLastModifiedTime(first)
                                                .compareTo(Files.getLastModifiedTime(second))
                                        >= 0
                                ? 0
                                : 1;
                return new EventFile(lock, files, newer);
            }
        }
        throw new IOException(
                directory + ": " + MAX_PROCESSES + " processes are already writing there");
    }

    private static FileChannel append(Path file) throws IOException {
        return PrivateFile.open(file, StandardOpenOption.APPEND);
    }

    /** Opens and locks a file. Returns null if it is already locked. */
    private static @Nullable FileChannel locked(Path file) throws IOException {
        FileChannel channel = PrivateFile.open(file, StandardOpenOption.WRITE);
        FileLock taken = null;
        try {
            taken = channel.tryLock();
        } catch (OverlappingFileLockException ours) {
            LOG.debug("{} belongs to this process already", file);
        }
        if (taken == null) {
            channel.close();
            return null;
        }
        return channel;
    }

    /**
     * Appends a terminated line. After a partial write, the next event starts on a new line, so
     * readers skip the fragment.
     */
    void append(String event) throws IOException {
        if (files.get(current).size() >= MAX_BYTES) {
            current = 1 - current;
            files.get(current).truncate(0);
        }
        String line = (partialLine ? "\n" : "") + event;
        ByteBuffer bytes = ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8));
        partialLine = true;
        while (bytes.hasRemaining()) {
            files.get(current).write(bytes);
        }
        partialLine = false;
    }

    @Override
    public void close() {
        try {
            for (FileChannel file : files) {
                file.close();
            }
            lock.close();
        } catch (IOException failed) {
            LOG.debug("events: {}", failed.toString());
        }
    }
}
