package io.aplomb.storage.backup.node;

/**
 * The state of a {@link Request} on the node that carries it out. Immutable.
 *
 * @param text the progress, the result or the reason for the failure
 */
public record TaskStatus(String id, Request request, State state, String text) {
    /** The phase of a task. */
    public enum State {
        /** It is waiting or working. */
        RUNNING,
        /** It has succeeded. */
        DONE,
        /** It has failed. */
        FAILED
    }
}
