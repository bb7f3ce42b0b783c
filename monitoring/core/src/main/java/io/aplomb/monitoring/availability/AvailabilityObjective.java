package io.aplomb.monitoring.availability;

/**
 * Availability objective and check interval of a service.
 *
 * @param layer the platform layer to which it belongs
 * @param target required fraction of uptime, or 0 for none
 * @param intervalMs time between checks; shorter outages may go undetected
 */
public record AvailabilityObjective(String layer, double target, long intervalMs) {

    /** Placeholder for a service with no recorded objective. */
    static final AvailabilityObjective NONE = new AvailabilityObjective("", 0, 0);
}
