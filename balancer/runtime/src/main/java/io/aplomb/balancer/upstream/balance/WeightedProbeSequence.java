package io.aplomb.balancer.upstream.balance;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Probe sequence that takes a position modulo the total weight; each server owns a range as large
 * as its weight.
 */
abstract sealed class WeightedProbeSequence implements ProbeSequence {

    private int[] weights = {};
    private int total;

    @Override
    public void assignPositions(List<? extends Candidate> servers) {
        weights = servers.stream().mapToInt(ProbeSequence::weight).toArray();
        total = 0;
        for (int weight : weights) {
            total += weight;
        }
    }

    @Override
    public int serverAt(long position) {
        long remainder = position % total;
        int server = 0;
        while (remainder >= weights[server]) {
            remainder -= weights[server];
            server++;
        }
        return server;
    }

    /**
     * Sequence for {@code ip_hash}, which hashes the first three bytes of an IPv4 address or a
     * whole IPv6 address.
     */
    static final class OfAddress extends WeightedProbeSequence {

        private static final int SEED = 89;
        private static final int FACTOR = 113;
        private static final int MODULUS = 6_271;
        private static final int IPV4_BYTES = 4;

        @Override
        public long initialPosition(Selection selection) {
            return SEED;
        }

        @Override
        public long step(long position, int step, Selection selection) {
            int length = selection.keyLength();
            int counted = length == IPV4_BYTES ? length - 1 : length;
            long hash = position;
            for (int i = 0; i < counted; i++) {
                int value = selection.keyBytes()[selection.keyOffset() + i] & 0xFF;
                hash = (hash * FACTOR + value) % MODULUS;
            }
            return hash;
        }
    }

    /** Sequence for {@code hash KEY}, compatible with the Perl library Cache::Memcached. */
    static final class OfKey extends WeightedProbeSequence {

        @Override
        public long initialPosition(Selection selection) {
            return 0;
        }

        @Override
        public long step(long position, int step, Selection selection) {
            CRC32 sum = new CRC32();
            if (step > 0) {
                sum.update(Integer.toString(step).getBytes(StandardCharsets.US_ASCII));
            }
            sum.update(selection.keyBytes(), selection.keyOffset(), selection.keyLength());
            return position + ((sum.getValue() >> 16) & 0x7FFF);
        }
    }
}
