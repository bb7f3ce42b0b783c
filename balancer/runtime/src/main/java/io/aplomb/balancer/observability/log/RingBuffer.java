package io.aplomb.balancer.observability.log;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Size-bounded buffer of the most recent lines. Lines have increasing sequence numbers by which
 * readers track their position; a slow reader misses evicted lines. Thread-safe.
 */
final class RingBuffer {

    /** Bounds the time for which a reader blocks writers. */
    private static final int MAX_LINES_PER_READ = 1_024;

    private final Deque<byte[]> lines = new ArrayDeque<>();
    private int sizeBytes;
    private long usedBytes;
    private long first;
    private @Nullable RingFile file;

    /**
     * Result of a read.
     *
     * @param next the sequence number at which to continue
     * @param missed the number of lines evicted before they were read
     */
    record Lines(List<byte[]> lines, long next, long missed) {}

    RingBuffer(int sizeBytes) {
        this.sizeBytes = sizeBytes;
    }

    /** Adds a line, which must not include a terminator. */
    synchronized void append(byte[] line) {
        if (file != null) {
            file.append(line);
        }
        lines.add(line);
        usedBytes += line.length;
        evict();
        notifyAll();
    }

    /** Sets the backing file, or null for none, and closes the previous one. */
    synchronized void backWith(@Nullable RingFile next) {
        if (file != null) {
            file.close();
        }
        file = next;
        if (next != null) {
            lines.forEach(next::append);
        }
    }

    synchronized void resize(int bytes) {
        sizeBytes = bytes;
        evict();
    }

    private void evict() {
        while (usedBytes > sizeBytes) {
            usedBytes -= lines.remove().length;
            first++;
        }
    }

    /** Returns the sequence number of the oldest line. */
    synchronized long start() {
        return first;
    }

    /** Returns the sequence number that the next line will get. */
    synchronized long end() {
        return first + lines.size();
    }

    /** Returns a batch of lines starting at the sequence number; empty if there are none yet. */
    synchronized Lines from(long number) {
        long start = Math.max(number, first);
        List<byte[]> found = new ArrayList<>();
        Iterator<byte[]> all = lines.iterator();
        for (long skipped = first; skipped < start && all.hasNext(); skipped++) {
            all.next();
        }
        while (all.hasNext() && found.size() < MAX_LINES_PER_READ) {
            found.add(all.next());
        }
        return new Lines(found, start + found.size(), start - number);
    }

    /** Waits until the line with the sequence number exists or the timeout expires. */
    synchronized void await(long number, long timeoutMs) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutMs * NS_PER_MS;
        long leftMs = timeoutMs;
        while (end() <= number && leftMs > 0) {
            wait(leftMs);
            leftMs = (deadline - System.nanoTime()) / NS_PER_MS;
        }
    }
}
