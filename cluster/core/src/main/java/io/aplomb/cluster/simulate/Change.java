package io.aplomb.cluster.simulate;

/** A simulated event to inject into a CIB. @param what the kind of event @param subject the node, ticket, value or operation it applies to */
public record Change(What what, String subject) {

    /** The kinds of event, in the order in which they are applied regardless of the order requested. */
    public enum What {
        QUORUM("Setting quorum: %s"),
        WATCHDOG("Setting watchdog: %s"),
        NODE_UP("Bringing node %s online"),
        NODE_DOWN("Taking node %s offline"),
        NODE_FAIL("Failing node %s"),
        TICKET_GRANT("Granting ticket %s"),
        TICKET_REVOKE("Revoking ticket %s"),
        TICKET_STANDBY("Making ticket %s standby"),
        TICKET_ACTIVATE("Activating ticket %s"),

        /** An operation result, in the form that {@link OperationResult} parses. */
        OPERATION("Injecting %s into the configuration");

        private final String words;

        What(String words) {
            this.words = words;
        }
    }

    /** Returns the output line that announces the change. */
    String line() {
        return what.words.formatted(subject);
    }
}
