package io.aplomb.cluster.agent;

import io.aplomb.cluster.agent.AgentResult.Output;

/**
 * A failed action, or a resource that a monitor finds failed. Immutable.
 *
 * @param reason one line for the operator, which appears in the status
 * @param output what the program that failed has printed
 */
public record Failure(Kind kind, String reason, Output output)
        implements ActionResult, MonitorResult {
    /** The result of an action that the agent does not have. */
    public static final Failure UNSUPPORTED = of(Kind.UNSUPPORTED, "");

    /** The kinds of failure, which decide how the cluster recovers. */
    public enum Kind {
        /** The resource is restarted, here or elsewhere. */
        ERROR,
        /** The primary has failed. It is demoted and restarted. */
        ERROR_PROMOTED,
        /** The action is not implemented. */
        UNSUPPORTED,
        /** Privileges are missing. The resource is moved off this node. */
        NOT_PERMITTED,
        /** Something is missing on this node. The resource is moved off it. */
        NOT_INSTALLED,
        /** The parameters are invalid. The resource is stopped everywhere. */
        NOT_CONFIGURED
    }

    /** Returns a failure without output. */
    public static Failure of(Kind kind, String reason) {
        return new Failure(kind, reason, Output.NONE);
    }

    /** Returns a failure of the kind {@link Kind#ERROR}, without output. */
    public static Failure error(String reason) {
        return of(Kind.ERROR, reason);
    }
}
