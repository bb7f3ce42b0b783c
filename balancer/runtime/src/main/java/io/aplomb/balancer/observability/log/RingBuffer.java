package io.aplomb.balancer.observability.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last lines that fit in some memory. Lines have numbers that never come back, by which readers
 * know where they are; whoever is too slow misses what made room. Any thread.
 */
final class RingBuffer {

    /** Lines are not copied for ever while writers wait. */
    private static final int MAX_LINES_A_READ = 1_024;

    private static final long NS_PER_MS = 1_000_000;

    private final Deque<byte[]> lines = new ArrayDeque<>();
    private int sizeBytes;
    private long usedBytes;
    private long first;
    private @Nullable RingFile file;

    /**
     * What a reader gets.
     *
     * @param next the number it goes on with
     * @param missed lines that were gone before it came
     */
    record Lines(List<byte[]> lines, long next, long missed) {}

    RingBuffer(int sizeBytes) {
        this.sizeBytes = sizeBytes;
    }

    /** Adds a line without line end. */
    synchronized void append(byte[] line) {
        if (file != null) {
            file.append(line);
        }
        lines.add(line);
        usedBytes += line.length;
        makeRoom();
        notifyAll();
    }

    /** Copies the lines to a file from now on, with null to none. Closes the former one. */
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
        makeRoom();
    }

    private void makeRoom() {
        while (usedBytes > sizeBytes) {
            usedBytes -= lines.remove().length;
            first++;
        }
    }

    /** The number of the oldest line. */
    synchronized long begin() {
        return first;
    }

    /** The number the next line will have. */
    synchronized long end() {
        return first + lines.size();
    }

    /** Some lines from a number on; none when there are no more yet. */
    synchronized Lines from(long number) {
        long start = Math.max(number, first);
        List<byte[]> found = new ArrayList<>();
        Iterator<byte[]> all = lines.iterator();
        for (long skipped = first; skipped < start && all.hasNext(); skipped++) {
            all.next();
        }
        while (all.hasNext() && found.size() < MAX_LINES_A_READ) {
            found.add(all.next());
        }
        return new Lines(found, start + found.size(), start - number);
    }

    /** Waits for a line of that number, or for so long. */
    synchronized void await(long number, long patienceMs) throws InterruptedException {
        long deadline = System.nanoTime() + patienceMs * NS_PER_MS;
        long leftMs = patienceMs;
        while (end() <= number && leftMs > 0) {
            wait(leftMs);
            leftMs = (deadline - System.nanoTime()) / NS_PER_MS;
        }
    }
}
