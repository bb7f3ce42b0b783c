package io.aplomb.monitoring.availability;

/**
 * What is expected of a service, and how closely it is looked at.
 *
 * @param layer of the platform that it belongs to
 * @param target share of the time in which it is to be there; 0 for none
 * @param intervalMs between two questions; shorter outages may go unseen
 */
public record Expectation(String layer, double target, long intervalMs) {

    /** Nothing is known. */
    static final Expectation NONE = new Expectation("", 0, 0);
}
