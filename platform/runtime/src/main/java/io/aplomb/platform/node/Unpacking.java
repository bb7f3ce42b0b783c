package io.aplomb.platform.node;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The verification and extraction of an archive. It has a thread of its own, because it can take
 * longer than a request may. Thread-safe.
 */
final class Unpacking {

    private final AtomicLong readBytes = new AtomicLong();
    private final FutureTask<Boolean> result;
    private final Thread thread;

    /** The source of an archive's bytes. */
    interface Input {
        InputStream open(Path archive) throws IOException;
    }

    /** The work, which returns false if the archive's digest is wrong. */
    interface Work {
        boolean run(Input input) throws IOException, InterruptedException;
    }

    /** The states of the work. */
    enum State {
        RUNNING,
        COMPLETE,
        WRONG_DIGEST
    }

    /** The state, and the part of the archive's size that corresponds to the work done. */
    record Status(State state, long doneBytes) {}

    /** Starts the work. */
    Unpacking(Work work) {
        result = new FutureTask<>(() -> work.run(this::open));
        thread = Thread.ofVirtual().name("unpack-release").start(result);
    }

    private InputStream open(Path archive) throws IOException {
        return new BufferedInputStream(
                new FilterInputStream(Files.newInputStream(archive)) {
                    @Override
                    public int read(byte[] bytes, int from, int length) throws IOException {
                        if (Thread.currentThread().isInterrupted()) {
                            throw new InterruptedIOException(
                                    "another command has stopped the copy");
                        }
                        int count = super.read(bytes, from, length);
                        readBytes.addAndGet(Math.max(0, count));
                        return count;
                    }
                });
    }

    /**
     * Returns the status, without waiting.
     *
     * @throws IOException if the work has failed
     */
    Status status() throws IOException, InterruptedException {
        State state = State.RUNNING;
        if (result.isDone()) {
            try {
                state = result.get() ? State.COMPLETE : State.WRONG_DIGEST;
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof IOException cause
                        ? cause
                        : new IOException(failed);
            }
        }
        return new Status(state, readBytes.get());
    }

    /** Interrupts the work, and waits until it touches no more files. */
    void stop() throws InterruptedIOException {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
