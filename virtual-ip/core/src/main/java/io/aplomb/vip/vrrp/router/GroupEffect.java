package io.aplomb.vip.vrrp.router;

/** Action that a sync group asks its caller to perform. */
public sealed interface GroupEffect {

    /** Effect of the named member. */
    record OfMember(String member, Effect effect) implements GroupEffect {}

    /** Runs the group's {@code notify_master}, {@code notify_backup} or {@code notify_fault}. */
    record Notify(State from, State to) implements GroupEffect {}

    /** Runs the group's {@code notify_stop}. */
    record NotifyStop(State from) implements GroupEffect {}
}
