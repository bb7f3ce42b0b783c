package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Membership;
import java.io.IOException;

/**
 * The membership in a node's files, from which the node starts and the daemon authorizes other
 * machines. A write that fails, as on a full disk, is repeated every second. Thread-safe.
 */
final class SavedMembership implements AutoCloseable {
    private final NodeFiles files;
    private final RetriedWrite<Membership> writes = new RetriedWrite<>("membership", this::write);
    private volatile Membership saved;

    /**
     * Creates an instance.
     *
     * @param saved the membership that the files have
     */
    SavedMembership(NodeFiles files, Membership saved) {
        this.files = files;
        this.saved = saved;
    }

    /** Returns the membership that was last written successfully. */
    Membership get() {
        return saved;
    }

    /** Saves a membership, in place of any that has not been written yet. */
    void save(Membership now) {
        writes.save(now);
    }

    private void write(Membership now) throws IOException {
        if (!now.equals(saved)) {
            files.write(now);
            saved = now;
        }
    }

    /** Stops the retries. Nothing is written after this method has returned. */
    @Override
    public void close() {
        writes.close();
    }
}
