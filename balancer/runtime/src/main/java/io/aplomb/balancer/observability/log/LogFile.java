package io.aplomb.balancer.observability.log;

import io.aplomb.linux.Descriptors;
import io.aplomb.linux.SystemCallException;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The buffer and writer thread of one log file. {@link #append} is thread-safe and never waits for
 * the disk: lines that do not fit in the buffer are dropped.
 */
final class LogFile {
    /** About 40,000 lines of the combined format. */
    private static final int MAX_WAITING_BYTES = 8 << 20;

    private static final long FLUSH_WAIT_NS = 1_000_000_000;

    /** The pause after a write, in which further lines accumulate without waking the thread. */
    private static final long BATCH_NS = 2_000_000;

    private static final long NEVER = Long.MAX_VALUE;
    private static final int STANDARD_ERROR = 2;

    private final int descriptor;
    private final AtomicLong dropped;
    private final long originNs = System.nanoTime();
    private ByteArrayOutputStream waiting = new ByteArrayOutputStream();
    private int waitingLines;
    private long dueNs = NEVER;
    private boolean writing;
    private boolean closed;

    private LogFile(int descriptor, AtomicLong dropped) {
        this.descriptor = descriptor;
        this.dropped = dropped;
    }

    /**
     * Starts writing to a descriptor, which it closes at the end unless that is a standard stream.
     *
     * @param dropped counts the lines that are lost
     */
    static LogFile start(int descriptor, AtomicLong dropped) {
        LogFile file = new LogFile(descriptor, dropped);
        Thread.ofPlatform().daemon().name("log-file-" + descriptor).start(file::run);
        return file;
    }

    /**
     * Adds a line, including its terminator.
     *
     * @param bufferBytes the amount to collect before writing
     * @param flushMs the longest time for which to collect, or 0 for no limit
     */
    synchronized void append(byte[] line, int bufferBytes, long flushMs) {
        if (closed || waiting.size() + line.length > MAX_WAITING_BYTES) {
            dropped.incrementAndGet();
            return;
        }
        waiting.writeBytes(line);
        waitingLines++;
        if (waiting.size() >= bufferBytes) {
            writeBy(0);
        } else if (flushMs > 0) {
            writeBy(nowNs() + TimeUnit.MILLISECONDS.toNanos(flushMs));
        }
    }

    /** Writes the waiting lines, and waits up to a second for that. */
    synchronized void flush() {
        writeBy(0);
        long deadlineNs = nowNs() + FLUSH_WAIT_NS;
        try {
            while ((waitingLines > 0 || writing) && nowNs() < deadlineNs) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - nowNs());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Flushes, and continues in the file of another descriptor, which it closes. */
    void switchTo(int next) throws SystemCallException {
        flush();
        try {
            Descriptors.dup2(next, descriptor);
            Descriptors.closeOnExec(descriptor, true);
        } finally {
            Descriptors.close(next);
        }
    }

    synchronized void close() {
        flush();
        closed = true;
        notifyAll();
    }

    private long nowNs() {
        return System.nanoTime() - originNs;
    }

    private synchronized void writeBy(long atNs) {
        if (atNs < dueNs) {
            dueNs = atNs;
            notifyAll();
        }
    }

    private record Batch(ByteArrayOutputStream bytes, int lines) {}

    private void run() {
        try {
            for (Batch batch = next(); batch != null; batch = next()) {
                write(batch);
                LockSupport.parkNanos(BATCH_NS);
            }
            if (descriptor > STANDARD_ERROR) {
                Descriptors.close(descriptor);
            }
        } catch (InterruptedException | SystemCallException ended) {
            LoggerFactory.getLogger(LogFile.class).debug("log writer: {}", ended.toString());
        }
    }

    private void write(Batch batch) {
        try {
            Descriptors.write(descriptor, batch.bytes().toByteArray());
        } catch (SystemCallException failed) {
            dropped.addAndGet(batch.lines());
        }
    }

    /** Waits until lines are due, and takes them. Returns null once the file is closed. */
    private synchronized @Nullable Batch next() throws InterruptedException {
        writing = false;
        notifyAll();
        while (!closed && dueNs > nowNs()) {
            TimeUnit.NANOSECONDS.timedWait(this, dueNs - nowNs());
        }
        if (closed) {
            return null;
        }
        Batch batch = new Batch(waiting, waitingLines);
        waiting = new ByteArrayOutputStream();
        waitingLines = 0;
        dueNs = NEVER;
        writing = true;
        return batch;
    }
}
