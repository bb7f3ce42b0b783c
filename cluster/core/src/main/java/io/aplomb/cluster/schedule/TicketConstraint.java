package io.aplomb.cluster.schedule;

/** A resource's dependency on a ticket, with the policy for losing it. */
record TicketConstraint(
        String id, Resource resource, Ticket ticket, Role role, LossPolicy lossPolicy) {

    enum LossPolicy {
        STOP,
        DEMOTE,
        FENCE,
        FREEZE
    }

    /** A permission to run resources, granted to one of several sites. */
    record Ticket(String id, boolean granted, boolean standby) {}
}
