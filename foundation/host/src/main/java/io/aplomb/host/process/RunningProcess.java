package io.aplomb.host.process;

import io.aplomb.host.process.ProcessRunner.Result;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ChildProcess.Termination;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Poller;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a {@link ProcessRunner}. A single thread calls {@link #collect} and {@link #close};
 * any thread may wait for the run or stop it.
 */
final class RunningProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunningProcess.class);

    private static final int READ_BYTES = 16 * 1024;

    /** Enough to empty the largest pipe (1 MiB), yet endless output cannot hide the exit. */
    private static final int MAX_CONSECUTIVE_READS = 64;

    /** Retry interval for input that does not fit in the pipe; the poller only awaits reads. */
    private static final long INPUT_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Poller poller;
    private final ChildProcess child;
    private final OutputBuffer output;
    private final OutputBuffer errors;

    /** The output streams that have not ended, by descriptor. */
    private final Map<Integer, OutputBuffer> open = new LinkedHashMap<>();

    private final CountDownLatch exited = new CountDownLatch(1);
    private final CompletableFuture<Result> completion = new CompletableFuture<>();

    /** Action that starts the child. */
    interface Spawner {
        ChildProcess spawn() throws SystemCallException;
    }

    private RunningProcess(Poller poller, ChildProcess child, Supplier<OutputBuffer> buffers) {
        this.poller = poller;
        this.child = child;
        this.output = buffers.get();
        this.errors = buffers.get();
        open.put(child.outputFd(), output);
        open.put(child.errorFd(), errors);
        open.remove(ChildProcess.NO_FD);
    }

    static RunningProcess start(Spawner spawner, Supplier<OutputBuffer> buffers)
            throws SystemCallException {
        Poller poller = Poller.open();
        try {
            return new RunningProcess(poller, spawner.spawn(), buffers);
        } catch (SystemCallException | RuntimeException refused) {
            poller.close();
            throw refused;
        }
    }

    ChildProcess child() {
        return child;
    }

    /**
     * Writes the input and reads the output until the child exits, and then reaps it.
     *
     * @param killsGroup whether to kill the rest of the process group; evaluated after the exit
     * @param drainMs how long to wait for the end of the output after the exit
     */
    Result collect(byte[] input, BooleanSupplier killsGroup, long drainMs)
            throws SystemCallException {
        try {
            transferUntilExit(input);
            if (killsGroup.getAsBoolean()) {
                child.signal(ChildProcess.SIGKILL);
            }
            Termination termination = reap();
            drain(drainMs);
            Result result = result(Optional.of(termination));
            completion.complete(result);
            return result;
        } catch (SystemCallException | RuntimeException | Error failure) {
            completion.completeExceptionally(failure);
            stop(true, 0);
            exited.countDown();
            throw failure;
        }
    }

    /** Returns whether the child exits within the time limit. */
    boolean awaitExit(long timeoutNs) throws InterruptedException {
        return exited.await(timeoutNs, TimeUnit.NANOSECONDS);
    }

    /** Waits for {@link #collect} to finish, and returns its result. */
    Result awaitResult() throws IOException, InterruptedException {
        try {
            return completion.get();
        } catch (ExecutionException failure) {
            throw new IOException(completion.exceptionNow().getMessage(), failure);
        }
    }

    /** Returns a result with the output read so far. */
    Result result(Optional<Termination> termination) {
        return new Result(termination, output.text(), errors.text());
    }

    /**
     * Signals the child and waits up to {@code waitMs} for {@link #collect} to finish.
     *
     * @param kill whether to send SIGKILL to all its processes instead of SIGTERM to it alone
     */
    void stop(boolean kill, long waitMs) {
        try {
            signal(kill);
        } catch (SystemCallException refused) {
            LOG.warn("cannot signal process {}: {}", child.pid(), refused.getMessage());
        }
        completion
                .handle((_, _) -> true)
                .completeOnTimeout(false, waitMs, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Excludes {@link #reap}, after which the PID may belong to another process. */
    private synchronized void signal(boolean kill) throws SystemCallException {
        if (exited.getCount() == 0) {
            return;
        }
        if (!kill) {
            Processes.signal(child.pid(), ChildProcess.SIGTERM);
            return;
        }
        // Descendants may have left the group, and can be found only while their parents live.
        List<ProcessHandle> descendants = List.of();
        try {
            descendants =
                    ProcessHandle.of(child.pid()).stream()
                            .flatMap(ProcessHandle::descendants)
                            .toList();
        } catch (RuntimeException unreadable) {
            LOG.debug("cannot list processes: {}", unreadable.getMessage());
        }
        try {
            child.signal(ChildProcess.SIGKILL);
        } finally {
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private synchronized Termination reap() throws SystemCallException {
        Termination termination = child.reap().orElseThrow();
        exited.countDown();
        return termination;
    }

    private void transferUntilExit(byte[] input) throws SystemCallException {
        int written = 0;
        while (true) {
            if (written < input.length) {
                written = write(input, written);
            }
            List<Integer> awaited = new ArrayList<>(open.keySet());
            awaited.add(child.processFd());
            List<Integer> ready =
                    poller.await(awaited, written < input.length ? INPUT_RETRY_NS : -1);
            if (ready.contains(child.processFd())) {
                return;
            }
            read(ready);
        }
    }

    /** Writes as much as fits, closes the input at its end and returns the new offset. */
    private int write(byte[] input, int offset) {
        int written;
        try {
            written = offset + Descriptors.writeSome(child.inputFd(), input, offset);
        } catch (SystemCallException closedByChild) {
            written = input.length;
        }
        if (written == input.length) {
            child.closeInput();
        }
        return written;
    }

    /** Reads the output until it ends, or for at most {@code limitMs}. */
    void drain(long limitMs) throws SystemCallException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
        read(List.copyOf(open.keySet()));
        long leftNs = deadlineNs - System.nanoTime();
        while (!open.isEmpty() && leftNs > 0) {
            read(poller.await(List.copyOf(open.keySet()), leftNs));
            leftNs = deadlineNs - System.nanoTime();
        }
    }

    private void read(List<Integer> ready) throws SystemCallException {
        for (int fd : ready) {
            OutputBuffer buffer = open.get(fd);
            if (buffer != null && !read(fd, buffer)) {
                open.remove(fd);
            }
        }
    }

    /** Reads the available data, and returns false at the end of the stream. */
    private static boolean read(int fd, OutputBuffer buffer) throws SystemCallException {
        try {
            for (int count = 0; count < MAX_CONSECUTIVE_READS; count++) {
                byte[] more = Descriptors.read(fd, READ_BYTES);
                if (more.length == 0) {
                    return false;
                }
                buffer.add(more);
            }
        } catch (SystemCallException refused) {
            if (refused.errno() != SystemCallException.EAGAIN) {
                throw refused;
            }
        }
        return true;
    }

    @Override
    public void close() {
        child.close();
        poller.close();
    }
}
