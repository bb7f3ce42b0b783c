package io.aplomb.console.audit;

/**
 * An audited request and its outcome.
 *
 * @param id shared by the two lines that record the start and the end of an action
 * @param atMs the time of the request, in epoch milliseconds
 * @param who the token name, or the user name for the command line; empty if unknown
 * @param role {@code viewer}, {@code operator} or {@code admin}; empty if unknown
 * @param from the client address, or {@code terminal} for the command line
 * @param what the method, path and relevant body fields
 * @param outcome {@code begun}, {@code done}, {@code not done} or {@code refused}, with the reason.
 *     An action that remains {@code begun} was interrupted, and its result is unknown
 */
public record AuditEntry(
        long id, long atMs, String who, String role, String from, String what, String outcome) {

    /** The outcome of an action in progress. */
    public static final String BEGUN = "begun";

    /** Returns a copy with the final outcome. */
    AuditEntry ended(String outcome) {
        return new AuditEntry(id, atMs, who, role, from, what, outcome);
    }
}
