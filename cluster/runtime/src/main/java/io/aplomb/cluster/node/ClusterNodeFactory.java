package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Membership;
import java.io.IOException;
import java.nio.file.Path;

/** Factory that starts this machine's node from its state directory. */
public interface ClusterNodeFactory {
    /**
     * Starts the node. It is running when this method returns; {@link ClusterNode#view} shows
     * whether it has reached the other nodes.
     *
     * @param stateDirectory a directory in which a cluster was set up or joined
     * @throws IOException if the directory has no cluster or is unusable; the message is suitable
     *     for the operator
     */
    ClusterNode start(Path stateDirectory) throws IOException;

    /**
     * Returns whether an earlier daemon has left its node in the cluster, so that resources may be
     * running. No node may be running on the directory.
     */
    default boolean isDetached(Path stateDirectory) throws IOException {
        return false;
    }

    /**
     * Forms a new group of voters from this machine's state after the permanent loss of a majority.
     * No node may be running on the directory.
     *
     * @param survivors the remaining members; the others among them regain their vote when they
     *     contact this node
     * @throws IOException if a majority still exists or the directory is unusable; the message is
     *     suitable for the operator
     */
    void recover(Path stateDirectory, Membership survivors) throws IOException;
}
