package io.aplomb.cluster.store;

import java.time.Duration;

/**
 * Timeouts of the store. The leader sends a heartbeat every half {@code electionMin}, and steps
 * down if a majority does not respond for {@code electionMax}. A follower that receives nothing for
 * a random time between the two starts an election. These timers are a fallback: neither the first
 * election nor {@link Store#onPeerDead} waits for them.
 *
 * @param deadline the time within which a submitted command succeeds or fails
 * @param electionStagger the delay between the elections that successive voters start early
 */
public record StoreTimings(
        Duration electionMin, Duration electionMax, Duration deadline, Duration electionStagger) {
    /**
     * The timeouts of every timing profile. They outlast a TCP retransmission on a link with a
     * round trip of 200 ms.
     */
    public static final StoreTimings STANDARD =
            new StoreTimings(
                    Duration.ofMillis(1000),
                    Duration.ofMillis(1500),
                    Duration.ofSeconds(5),
                    Duration.ofMillis(50));

    public StoreTimings {
        if (electionMin.toMillis() < 20 || electionMax.compareTo(electionMin) <= 0) {
            throw new IllegalArgumentException(
                    "invalid election timeout range: " + electionMin + " to " + electionMax);
        }
    }
}
