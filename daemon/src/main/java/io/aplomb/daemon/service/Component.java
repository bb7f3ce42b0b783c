package io.aplomb.daemon.service;

import io.aplomb.api.platform.ActionOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * A part of the service that one file of the configuration directory enables. The caller serializes
 * the methods that change it. The messages of exceptions are suitable for the operator.
 */
interface Component {
    /**
     * Starts the component, adopts the one that an earlier daemon has left, or reloads it. An
     * invalid file leaves a running component unchanged.
     *
     * @param file a path without symbolic links
     */
    ActionOutcome apply(Path file) throws IOException;

    /** Returns whether the component is running. Does not block. */
    boolean isRunning();

    /** Returns a future that completes if the running component ends and needs a new start. */
    default CompletableFuture<Void> ended() {
        return new CompletableFuture<>();
    }

    /** Stops the component, including one that an earlier daemon has left. */
    void stop() throws IOException;

    /** Ends the component because its file is missing. It may finish its work in the background. */
    default void remove() throws IOException {
        stop();
    }

    /** Prepares for the exit of the daemon. What runs in another process keeps running. */
    default void detach() throws IOException {
        stop();
    }
}
