package io.aplomb.console.demo;

import io.aplomb.api.platform.ProxyStatus.Traffic;

/**
 * Sinusoidal fake traffic. Counters are the integral of the rate, so all metrics are consistent at
 * any time.
 *
 * @param meanRate requests per second
 * @param periodS the period in seconds
 */
record Wave(double meanRate, double periodS, double phase) {

    private static final double AMPLITUDE = 0.4;
    private static final int REQUEST_BYTES = 700;
    private static final int RESPONSE_BYTES = 14_000;
    private static final int REQUESTS_PER_ERROR = 5_000;

    /** Returns a wave whose period and phase are derived from a name. */
    static Wave of(String name, double meanRate) {
        int hash = Math.floorMod(name.hashCode(), 1_000);
        return new Wave(meanRate, 40 + hash / 10.0, hash / 100.0);
    }

    private double angle(double atS) {
        return 2 * Math.PI * atS / periodS + phase;
    }

    /** Returns the traffic at the given number of seconds after the start. */
    Traffic traffic(double atS) {
        double rate = meanRate * (1 + AMPLITUDE * Math.sin(angle(atS)));
        double turn = periodS / (2 * Math.PI);
        long requests =
                Math.round(
                        meanRate
                                * (atS
                                        + AMPLITUDE
                                                * turn
                                                * (Math.cos(phase) - Math.cos(angle(atS)))));
        return new Traffic(
                Math.round(rate / 20),
                Math.round(rate / 3),
                requests,
                Math.round(rate),
                requests * REQUEST_BYTES,
                requests * RESPONSE_BYTES,
                requests / REQUESTS_PER_ERROR,
                requests / (2 * REQUESTS_PER_ERROR),
                requests / 300,
                requests / REQUESTS_PER_ERROR);
    }
}
