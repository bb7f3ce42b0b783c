package io.aplomb.cluster.store;

import java.time.Duration;

/**
 * Timeouts of the store. The leader sends a heartbeat every half {@code electionMin}. A follower
 * that receives nothing for a random time between {@code electionMin} and {@code electionMax}
 * starts an election. These timers are a fallback for {@link Store#onPeerDead}, which does not wait
 * for them.
 *
 * @param deadline the time within which a submitted command succeeds or fails
 * @param electionStagger the delay between the elections that successive survivors start
 */
public record StoreTimings(
        Duration electionMin, Duration electionMax, Duration deadline, Duration electionStagger) {
    /** For responsive machines on one network: an election timeout of 150 to 300 ms. */
    public static final StoreTimings STANDARD =
            new StoreTimings(
                    Duration.ofMillis(150),
                    Duration.ofMillis(300),
                    Duration.ofSeconds(5),
                    Duration.ofMillis(120));

    /** For slow or overcommitted machines: an election timeout of 600 to 1200 ms. */
    public static final StoreTimings RELAXED =
            new StoreTimings(
                    Duration.ofMillis(600),
                    Duration.ofMillis(1200),
                    Duration.ofSeconds(15),
                    Duration.ofMillis(300));

    public StoreTimings {
        if (electionMin.toMillis() < 20 || electionMax.compareTo(electionMin) <= 0) {
            throw new IllegalArgumentException(
                    "invalid election timeout range: " + electionMin + " to " + electionMax);
        }
    }
}
