package io.aplomb.cluster.agent;

/** The result of a {@link ResourceAgent}'s action, other than a monitor. Immutable. */
public sealed interface ActionResult permits ActionResult.Done, Failure {
    /** The result of an action that has succeeded. */
    ActionResult DONE = new Done();

    /** The action has succeeded. */
    record Done() implements ActionResult {}
}
