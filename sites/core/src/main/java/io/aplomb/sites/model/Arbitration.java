package io.aplomb.sites.model;

/**
 * The use of an arbitrator, as the administrator has asked for it. Immutable.
 *
 * @param automatic whether the standby site takes over by itself when the lease has expired
 */
public record Arbitration(Machine machine, Lease lease, boolean automatic) {}
