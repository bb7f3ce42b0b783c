package io.aplomb.cluster.agent;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.SystemCallException;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handle for aborting a running operation from another thread. It signals the child process that
 * the operation is waiting for or, if there is none, interrupts the operation's thread.
 *
 * <p>Thread-safe.
 */
final class Interruption implements ProcessRunner.Supervisor {

    private static final Logger LOG = LoggerFactory.getLogger(Interruption.class);

    private final IntConsumer onProcess;
    private @Nullable ChildProcess child;
    private @Nullable Thread thread;
    private boolean abortRequested;
    private boolean forced;

    Interruption() {
        this(_ -> {});
    }

    /**
     * Creates a handle that reports the operation's child processes.
     *
     * @param onProcess receives the PID of each, on the operation's thread
     */
    Interruption(IntConsumer onProcess) {
        this.onProcess = onProcess;
    }

    /**
     * Aborts the operation.
     *
     * @param force whether to send SIGKILL instead of SIGTERM
     */
    synchronized void abort(boolean force) {
        abortRequested = true;
        forced |= force;
        if (child != null) {
            signal(child);
        } else if (thread != null) {
            thread.interrupt();
        }
    }

    /** Registers the calling thread as the one to interrupt. */
    synchronized void attachThread() {
        thread = Thread.currentThread();
        if (abortRequested) {
            thread.interrupt();
        }
    }

    /** Unregisters the calling thread and clears its interrupt status. */
    synchronized void detachThread() {
        thread = null;
        Thread.interrupted();
    }

    /** Registers the child process that the operation is waiting for. */
    @Override
    public void attachProcess(ChildProcess program) {
        synchronized (this) {
            child = program;
            if (abortRequested) {
                signal(program);
            }
        }
        onProcess.accept(program.pid());
    }

    /** Unregisters the child process. */
    @Override
    public synchronized void detachProcess() {
        child = null;
    }

    /** Returns whether an abort has been requested. */
    @Override
    public synchronized boolean isAbortRequested() {
        return abortRequested;
    }

    private void signal(ChildProcess program) {
        try {
            program.signal(forced ? ChildProcess.SIGKILL : ChildProcess.SIGTERM);
        } catch (SystemCallException refused) {
            LOG.warn("cannot signal process {}: {}", program.pid(), refused.getMessage());
        }
    }
}
