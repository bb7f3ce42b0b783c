package io.aplomb.balancer.upstream.balance;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Static table for {@code static-rr} and {@code hash-type map-based}, in which the servers appear
 * interleaved and in proportion to their weights.
 *
 * <p>The order is HAProxy's, so that keys map to the same servers. For each slot, every server's
 * score grows by its weight. The first server with the most whole multiples of the total weight
 * takes the slot, and the total is subtracted from its score.
 */
final class ServerMap<C extends Candidate> {

    private List<C> slots = List.of();
    private int cursor;

    /** Greatest common divisor of all weights seen so far, so that the cursor keeps its meaning. */
    private BigInteger divisor = BigInteger.ZERO;

    void rebuild(List<? extends C> candidates) {
        List<C> servers = UsableCandidates.<C>of(candidates);
        int[] weights = servers.stream().mapToInt(Candidate::effectiveWeight).toArray();
        for (int weight : weights) {
            divisor = divisor.gcd(BigInteger.valueOf(weight));
        }
        int total = 0;
        for (int i = 0; i < weights.length; i++) {
            weights[i] /= divisor.intValue();
            total += weights[i];
        }
        int[] scores = new int[weights.length];
        var next = new ArrayList<C>(total);
        for (int slot = 0; slot < total; slot++) {
            next.add(servers.get(nextServer(scores, weights, total)));
        }
        slots = next;
    }

    private static int nextServer(int[] scores, int[] weights, int total) {
        int best = 0;
        int bestShares = Integer.MIN_VALUE;
        for (int i = 0; i < scores.length; i++) {
            scores[i] += weights[i];
            int shares = (scores[i] + total) / total;
            if (shares > bestShares) {
                bestShares = shares;
                best = i;
            }
        }
        scores[best] -= total;
        return best;
    }

    /** Returns the server for a hash, or the next different one if that server is avoided. */
    @Nullable C byHash(int hash, Selection selection) {
        int size = slots.size();
        if (size == 0) {
            return null;
        }
        int start = Integer.remainderUnsigned(hash, size);
        for (int step = 0; step < size; step++) {
            C server = slots.get((start + step) % size);
            if (!selection.avoids(server)) {
                return server;
            }
        }
        return slots.get(start);
    }

    /** Returns the next unsaturated server; the avoided one only if there is no other. */
    @Nullable C nextInRotation(Selection selection) {
        int size = slots.size();
        C avoided = null;
        int avoidedAt = 0;
        cursor = cursor < size ? cursor : 0;
        for (int step = 0; step < size; step++) {
            int at = (cursor + step) % size;
            C server = slots.get(at);
            if (server.saturated()) {
                continue;
            }
            if (!selection.avoids(server)) {
                cursor = at + 1;
                return server;
            }
            avoided = server;
            avoidedAt = at;
        }
        if (avoided != null) {
            cursor = avoidedAt + 1;
        }
        return avoided;
    }
}
