package io.aplomb.vip.lvs.plan;

import java.util.ArrayList;
import java.util.List;

/**
 * Builder of the tables that map a counter or hash value to a server slot.
 *
 * <p>{@link #roundRobinSequence} produces the sequence of IPVS's wrr: weights 4, 3, 2 give
 * AABABCABC. {@link #hashed} first distributes the buckets as if all servers were alive, then
 * reassigns those of dead servers, so that a failure or recovery moves only that server's clients.
 */
final class Buckets {

    /** Default table size, the same as in IPVS's sh scheduler. */
    private static final int DEFAULT_SIZE = 256;

    private static final int MAX_SIZE = 65_536;
    private static final int BUCKETS_PER_SERVER = 4;

    private Buckets() {}

    /** Slot with a positive weight. */
    record Weighted(int slot, int weight) {}

    static int weightGcd(List<Weighted> servers) {
        int divisor = 0;
        for (Weighted server : servers) {
            divisor = gcd(divisor, server.weight());
        }
        return divisor;
    }

    private static int gcd(int a, int b) {
        return b == 0 ? a : gcd(b, a % b);
    }

    /**
     * Returns the weighted round-robin sequence, whose length is the sum of the weights divided by
     * their GCD.
     */
    static List<Integer> roundRobinSequence(List<Weighted> servers) {
        int divisor = weightGcd(servers);
        int largest = servers.stream().mapToInt(Weighted::weight).max().orElse(0);
        List<Integer> roundRobinSequence = new ArrayList<>();
        for (int level = largest; level > 0; level -= divisor) {
            for (Weighted server : servers) {
                if (server.weight() >= level) {
                    roundRobinSequence.add(server.slot());
                }
            }
        }
        return roundRobinSequence;
    }

    /**
     * Returns the slot for each hash bucket.
     *
     * @param all all configured servers
     * @param live the servers that are currently alive; not empty
     */
    static List<Integer> hashed(List<Weighted> all, List<Weighted> live) {
        List<Integer> buckets = shares(all, size(all.size()));
        List<Integer> alive = live.stream().map(Weighted::slot).toList();
        int orphans = (int) buckets.stream().filter(slot -> !alive.contains(slot)).count();
        List<Integer> replacements = shares(live, orphans);
        int next = 0;
        for (int i = 0; i < buckets.size(); i++) {
            if (!alive.contains(buckets.get(i))) {
                buckets.set(i, replacements.get(next));
                next++;
            }
        }
        return buckets;
    }

    private static int size(int servers) {
        int size = DEFAULT_SIZE;
        while (size < servers * BUCKETS_PER_SERVER && size < MAX_SIZE) {
            size *= 2;
        }
        return size;
    }

    /** Returns a list of the given size in which each slot occurs in proportion to its weight. */
    private static List<Integer> shares(List<Weighted> servers, int size) {
        long total = servers.stream().mapToLong(Weighted::weight).sum();
        List<Integer> shares = new ArrayList<>(size);
        long before = 0;
        for (Weighted server : servers) {
            before += server.weight();
            // Rounding the cumulative sum keeps every share within one of its exact value.
            long until = Math.floorDiv(before * size * 2 + total, total * 2);
            while (shares.size() < until) {
                shares.add(server.slot());
            }
        }
        return shares;
    }
}
