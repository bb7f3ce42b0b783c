package io.aplomb.cluster.simulate;

/**
 * A simulated event to inject into a CIB.
 *
 * @param kind the kind of event
 * @param subject the node, ticket, value or operation it applies to
 */
public record InjectedChange(Kind kind, String subject) {

    /**
     * The kinds of event, in the order in which they are applied regardless of the order requested.
     */
    public enum Kind {
        QUORUM("Setting quorum: %s"),
        WATCHDOG("Setting watchdog: %s"),
        NODE_UP("Bringing node %s online"),
        NODE_DOWN("Taking node %s offline"),
        NODE_FAIL("Failing node %s"),
        TICKET_GRANT("Granting ticket %s"),
        TICKET_REVOKE("Revoking ticket %s"),
        TICKET_STANDBY("Making ticket %s standby"),
        TICKET_ACTIVATE("Activating ticket %s"),

        /** An operation result, in the form that {@link InjectedResult} parses. */
        OPERATION("Injecting %s into the configuration");

        private final String format;

        Kind(String format) {
            this.format = format;
        }
    }

    /** Returns the output line that announces the change. */
    String line() {
        return kind.format.formatted(subject);
    }
}
