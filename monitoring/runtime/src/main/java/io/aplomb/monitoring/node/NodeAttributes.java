package io.aplomb.monitoring.node;

import java.io.IOException;

/** The transient attributes of this machine's cluster node. Thread-safe. */
@FunctionalInterface
public interface NodeAttributes {
    /** The attributes for monitoring that runs outside the daemon, which cannot be set. */
    NodeAttributes NONE =
            (_, _) -> {
                throw new IOException("it works only in the mon.cf that aplomb daemon runs");
            };

    /**
     * Sets an attribute, unless it has this value already. Blocks until it is committed.
     *
     * @throws IOException if no node is running, or the cluster does not respond
     */
    void set(String name, String value) throws IOException, InterruptedException;
}
