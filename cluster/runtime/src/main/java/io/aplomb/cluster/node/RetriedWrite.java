package io.aplomb.cluster.node;

import io.aplomb.host.time.Loop;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A writer of the latest value to a file. A write that fails, as on a full disk, is repeated every
 * second. Thread-safe.
 */
final class RetriedWrite<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RetriedWrite.class);

    private final String name;
    private final Target<T> target;
    private final Loop retries;
    private @Nullable T unwritten; // guarded by this

    /** The file. It is written by one thread at a time. */
    interface Target<T> {
        void write(T value) throws IOException;
    }

    /**
     * Creates an instance.
     *
     * @param name what the file holds, for the log
     */
    RetriedWrite(String name, Target<T> target) {
        this.name = name;
        this.target = target;
        this.retries =
                new Loop("saved " + name, this::write, () -> Loop.UNTIL_WOKEN)
                        .onPlatformThread()
                        .expectingOutages();
    }

    /** Writes a value, in place of any that has not been written yet. */
    synchronized void save(T value) {
        unwritten = value;
        try {
            write();
        } catch (IOException failure) {
            LOG.error("cannot save the {}, and will try again: {}", name, failure.getMessage());
            retries.start();
            retries.wake();
        }
    }

    private synchronized void write() throws IOException {
        if (unwritten != null && !retries.isStopped()) {
            target.write(unwritten);
            unwritten = null;
        }
    }

    /** Stops the retries. Nothing is written after this method has returned. */
    @Override
    public synchronized void close() {
        retries.stop();
    }
}
