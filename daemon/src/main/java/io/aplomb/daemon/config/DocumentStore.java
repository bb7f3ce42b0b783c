package io.aplomb.daemon.config;

import io.aplomb.cluster.document.DocumentCommand;
import io.aplomb.cluster.document.Documents;
import java.io.IOException;
import java.util.List;

/**
 * The place where the documents are committed: the cluster's replicated store, or a file on a
 * machine that is not in a cluster. The messages of exceptions are suitable for the operator.
 */
interface DocumentStore {
    /** Returns a name that differs between the stores that one machine may use over time. */
    String id();

    /** Returns whether other machines use the store too. */
    boolean isShared();

    /** Returns the name of this machine. */
    String self();

    /** Returns the machines that use the store. */
    List<String> members();

    /** Returns whether a machine can take part in a rollout. */
    boolean isOnline(String machine);

    /** Returns the last state that this machine has seen. It needs no quorum. */
    Documents known() throws IOException;

    /** Returns a state that includes all commits so far. */
    Documents latest() throws IOException;

    /**
     * Commits a command, which {@link #known} then reflects.
     *
     * @throws IOException if it is refused, or its outcome is unknown
     */
    void submit(String document, DocumentCommand command) throws IOException;
}
