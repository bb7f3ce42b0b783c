package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.NginxScope;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;

/**
 * The leaky buckets of {@code limit_req}, by zone and key. A bucket holds the excess: the requests
 * admitted beyond the rate, in thousandths. A full zone forgets its least recently used key.
 * Thread-safe.
 */
public final class RequestRates {
    /** The unit of the excess. */
    public static final int ONE_REQUEST = 1_000;

    /** Longer keys are stored as digests, so that the size of a zone is bounded. */
    private static final int MAX_KEY_CHARS = 128;

    private final Map<String, SequencedMap<String, Bucket>> zones = new HashMap<>();

    private record Bucket(long excess, long updatedMs) {}

    /** A limit and the request's key in its zone. */
    public record Claim(NginxScope.RequestLimit limit, String key) {}

    /**
     * The result for one request.
     *
     * @param zone the zone that rejects it or delays it longest
     * @param excess the excess in that zone, in thousandths of a request
     */
    public record Decision(boolean rejected, long delayMs, String zone, long excess) {}

    /** Counts a request in all zones, unless one of them rejects it. */
    public synchronized Decision admit(List<Claim> claims, long nowMs) {
        for (Claim claim : claims) {
            long excess = excessWith(claim, nowMs);
            if (excess > (long) claim.limit().burst() * ONE_REQUEST) {
                return new Decision(true, 0, claim.limit().zone(), excess);
            }
        }
        Decision decision = new Decision(false, 0, "", 0);
        for (Claim claim : claims) {
            NginxScope.RequestLimit limit = claim.limit();
            long excess = excessWith(claim, nowMs);
            SequencedMap<String, Bucket> zone = zone(limit);
            zone.put(stored(claim.key()), new Bucket(excess, nowMs));
            while (zone.size() > limit.maxKeys()) {
                zone.pollFirstEntry();
            }
            long delayMs =
                    (excess - (long) limit.undelayed() * ONE_REQUEST) * 1_000 / limit.milliRate();
            if (delayMs > decision.delayMs()) {
                decision = new Decision(false, delayMs, limit.zone(), excess);
            }
        }
        return decision;
    }

    /** Discards all zones but these. */
    public synchronized void retain(Set<String> names) {
        zones.keySet().retainAll(names);
    }

    /** Returns the excess that the bucket would have with one more request. */
    private long excessWith(Claim claim, long nowMs) {
        Bucket bucket = zone(claim.limit()).get(stored(claim.key()));
        if (bucket == null) {
            return 0;
        }
        // The clocks of two event loops may differ by a round.
        double leaked =
                claim.limit().milliRate() * (Math.max(0, nowMs - bucket.updatedMs()) / 1_000.0);
        return Math.max(0, bucket.excess() + ONE_REQUEST - Math.round(leaked));
    }

    private SequencedMap<String, Bucket> zone(NginxScope.RequestLimit limit) {
        return zones.computeIfAbsent(limit.zone(), _ -> new LinkedHashMap<>(16, 0.75f, true));
    }

    private static String stored(String key) {
        return key.length() <= MAX_KEY_CHARS
                ? key
                : UUID.nameUUIDFromBytes(ByteStrings.of(key)).toString();
    }
}
