package io.aplomb.cluster.document;

/** A change to the state of one document. Immutable. */
public sealed interface DocumentCommand {
    /**
     * Records the content of a machine's file. It becomes part of the current version if that has
     * no text for the machine, and a new version otherwise.
     *
     * @param atMs when the file was modified, in milliseconds since the epoch
     */
    record Import(String machine, String text, long atMs) implements DocumentCommand {}

    /**
     * Begins a rollout. Refused unless its revision has the next number and no other is running.
     */
    record Begin(Rollout.Change change) implements DocumentCommand {}

    /**
     * Reports the result of a machine's step. Refused unless that step is awaited.
     *
     * @param change the id of the change
     * @param message a warning, or the reason for the failure; may be empty
     */
    record Report(
            String change, Rollout.Phase phase, String machine, boolean succeeded, String message)
            implements DocumentCommand {}

    /**
     * Records why a machine's file is not as the document requires.
     *
     * @param reason empty if it is
     */
    record SetDeviation(String machine, String reason) implements DocumentCommand {}
}
