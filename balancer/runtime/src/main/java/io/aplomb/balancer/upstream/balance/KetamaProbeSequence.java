package io.aplomb.balancer.upstream.balance;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * Probe sequence for {@code hash KEY consistent}. Positions are points on a ring; each server has
 * 160 per unit of weight, placed as in the Perl library Cache::Memcached::Fast.
 */
final class KetamaProbeSequence implements ProbeSequence {

    private static final int POINTS = 160;

    private long[] hashes = {};
    private int[] owners = {};

    @Override
    public void assignPositions(List<? extends Candidate> servers) {
        Map<Long, Integer> ring = new TreeMap<>();
        for (int server = 0; server < servers.size(); server++) {
            Candidate candidate = servers.get(server);
            byte[] previous = new byte[4];
            for (int i = 0; i < ProbeSequence.weight(candidate) * POINTS; i++) {
                long hash = point(candidate.name(), previous);
                ring.putIfAbsent(hash, server);
                for (int byteIndex = 0; byteIndex < previous.length; byteIndex++) {
                    previous[byteIndex] = (byte) (hash >> (8 * byteIndex));
                }
            }
        }
        hashes = ring.keySet().stream().mapToLong(Long::longValue).toArray();
        owners = ring.values().stream().mapToInt(Integer::intValue).toArray();
    }

    /** Computes a point from the host, the port and the previous point. */
    private static long point(String name, byte[] previous) {
        int colon = name.matches(".*:\\d+") ? name.lastIndexOf(':') : name.length();
        String port = colon < name.length() ? name.substring(colon + 1) : "";
        CRC32 sum = new CRC32();
        sum.update((name.substring(0, colon) + '\0' + port).getBytes(StandardCharsets.ISO_8859_1));
        sum.update(previous);
        return sum.getValue();
    }

    @Override
    public long initialPosition(Selection selection) {
        CRC32 sum = new CRC32();
        sum.update(selection.keyBytes(), selection.keyOffset(), selection.keyLength());
        int first = Arrays.binarySearch(hashes, sum.getValue());
        return first < 0 ? -first - 1 : first;
    }

    @Override
    public long step(long position, int step, Selection selection) {
        return step == 0 ? position : position + 1;
    }

    @Override
    public int serverAt(long position) {
        return owners[(int) (position % owners.length)];
    }
}
