package io.aplomb.cluster.store;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when this node's data cannot be trusted. Committed entries may be missing, and a node that
 * may have lost entries must not vote. The message explains how to recover.
 */
final class StoreDamagedException extends IOException {
    private static final long serialVersionUID = 1;

    StoreDamagedException(Path file, String problem, StoreIdentity identity) {
        super(
                file
                        + ": "
                        + problem
                        + ". This node may have lost acknowledged changes, so it must not vote"
                        + " with this data. To give "
                        + identity.self().name()
                        + " an empty store, run there: aplomb cluster join MEMBER --force."
                        + " The other nodes lose no data.");
    }
}
