package io.aplomb.balancer.upstream.balance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consistent hash ring. Each server has as many points as its effective weight, and a key maps to
 * the point nearest to its hash in either direction.
 *
 * <p>As in HAProxy, point n of a server is the avalanche of its {@link Candidate#hashKey} plus n,
 * so both send a key to the same server. A weight change adds or removes only the last points.
 *
 * <p><b>Bounded load</b> ({@code hash-balance-factor} f): f percent of the requests in progress,
 * including the new one, is divided among the servers by weight. A server that has reached its
 * share is skipped in favour of the next on the ring (V. Mirrokni, M. Thorup, M. Zadimoghaddam,
 * "Consistent hashing with bounded loads", 2016). Shares are computed from cumulative weights so
 * that they add up exactly.
 */
final class HashRing<C extends Candidate> {

    private final int balanceFactorPercent;
    private List<C> servers = List.of();

    /** The servers whose requests count towards the total load; null means those on the ring. */
    private @Nullable List<C> loaded;

    private long[] points = {};
    private long[] weightUpTo = {};

    /** Index of the point last used for a request without a key, or -1. */
    private int cursor = -1;

    HashRing(int balanceFactorPercent) {
        this.balanceFactorPercent = balanceFactorPercent;
    }

    void rebuild(List<? extends C> candidates) {
        long[] oldPoints = points;
        servers = new ArrayList<>(UsableCandidates.<C>of(candidates));
        weightUpTo = new long[servers.size() + 1];
        for (int i = 0; i < servers.size(); i++) {
            weightUpTo[i + 1] = weightUpTo[i] + servers.get(i).effectiveWeight();
        }
        points = new long[(int) weightUpTo[servers.size()]];
        int at = 0;
        for (int i = 0; i < servers.size(); i++) {
            C server = servers.get(i);
            for (int node = 0; node < server.effectiveWeight(); node++) {
                points[at++] = packPoint(HashFunction.avalanche(server.hashKey() + node), i);
            }
        }
        Arrays.sort(points);
        cursor = cursor < 0 ? -1 : survivor(oldPoints, cursor);
    }

    void loadOf(List<? extends C> all) {
        loaded = List.copyOf(all);
    }

    /**
     * Returns the new index of a point of the previous ring, or of the next point that still
     * exists, or -1.
     */
    private int survivor(long[] oldPoints, int from) {
        for (int step = 0; step < oldPoints.length && points.length > 0; step++) {
            int position = position(oldPoints[(from + step) % oldPoints.length]);
            int at = nearest(position);
            if (position(points[at]) == position) {
                return at;
            }
        }
        return -1;
    }

    /** Packs a position and a server index so that the natural order of longs is the ring order. */
    private static long packPoint(int position, int server) {
        return ((long) (position ^ Integer.MIN_VALUE) << Integer.SIZE) | server;
    }

    private static int position(long point) {
        return (int) (point >> Integer.SIZE) ^ Integer.MIN_VALUE;
    }

    private C serverAt(int at) {
        return servers.get((int) points[at]);
    }

    /**
     * Returns the server for a hash, or the next on the ring if that one is avoided or over its
     * share.
     */
    @Nullable C byHash(int hash, Selection selection) {
        int size = points.length;
        if (size == 0) {
            return null;
        }
        int nearest = nearest(hash);
        long inProgress = balanceFactorPercent > 0 ? inProgress() : 0;
        for (int step = 0; step < size; step++) {
            int at = (nearest + step) % size;
            C server = serverAt(at);
            if (!selection.avoids(server) && isBelowShare((int) points[at], inProgress)) {
                return server;
            }
        }
        return serverAt(nearest);
    }

    private int nearest(int hash) {
        int found = Arrays.binarySearch(points, packPoint(hash, 0));
        int next = found >= 0 ? found : -found - 1;
        next = next == points.length ? 0 : next;
        int previous = next == 0 ? points.length - 1 : next - 1;
        int distanceBack = hash - position(points[previous]);
        int distanceAhead = position(points[next]) - hash;
        return Integer.compareUnsigned(distanceBack, distanceAhead) <= 0 ? previous : next;
    }

    private long inProgress() {
        long sum = 0;
        List<C> all = loaded == null ? servers : loaded;
        for (int i = 0; i < all.size(); i++) {
            sum += all.get(i).activeConnections();
        }
        return sum;
    }

    private boolean isBelowShare(int index, long inProgress) {
        if (balanceFactorPercent == 0) {
            return true;
        }
        long slots = ((inProgress + 1) * balanceFactorPercent + 99) / 100;
        long total = weightUpTo[servers.size()];
        long share = slots * weightUpTo[index + 1] / total - slots * weightUpTo[index] / total;
        return servers.get(index).activeConnections() < Math.max(1, share);
    }

    /** Returns the next unsaturated server on the ring, for requests without a key. */
    @Nullable C nextInRotation(Selection selection) {
        int size = points.length;
        C avoided = null;
        for (int step = 0; step < size; step++) {
            int at = (cursor + 1 + step) % size;
            C server = serverAt(at);
            if (server.saturated()) {
                continue;
            }
            if (!selection.avoids(server)) {
                cursor = at;
                return server;
            }
            avoided = server;
        }
        return avoided;
    }
}
