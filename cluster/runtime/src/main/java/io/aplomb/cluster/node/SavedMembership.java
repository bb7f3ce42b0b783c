package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Membership;
import io.aplomb.host.time.Loop;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The membership in a node's files, from which the node starts and the daemon authorizes other
 * machines. A write that fails, as on a full disk, is repeated every second. Thread-safe.
 */
final class SavedMembership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SavedMembership.class);

    private final NodeFiles files;
    private final Loop retries =
            new Loop("saved membership", this::write, () -> Loop.UNTIL_WOKEN)
                    .onPlatformThread()
                    .expectingOutages();
    private volatile Membership saved;
    private Membership wanted; // guarded by this

    /**
     * Creates an instance.
     *
     * @param saved the membership that the files have
     */
    SavedMembership(NodeFiles files, Membership saved) {
        this.files = files;
        this.saved = saved;
        this.wanted = saved;
    }

    /** Returns the membership that was last written successfully. */
    Membership get() {
        return saved;
    }

    /** Saves a membership, in place of any that has not been written yet. */
    synchronized void save(Membership now) {
        wanted = now;
        try {
            write();
        } catch (IOException failure) {
            LOG.error("cannot save the membership, and will try again: {}", failure.getMessage());
            retries.start();
            retries.wake();
        }
    }

    private synchronized void write() throws IOException {
        if (!wanted.equals(saved) && !retries.isStopped()) {
            files.write(wanted);
            saved = wanted;
        }
    }

    /** Stops the retries. Nothing is written after this method has returned. */
    @Override
    public synchronized void close() {
        retries.stop();
    }
}
