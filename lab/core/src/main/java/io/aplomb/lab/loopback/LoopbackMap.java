package io.aplomb.lab.loopback;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.lab.topology.MachinePlan.Endpoint;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Maps a topology's addresses and ports to loopback equivalents. An address keeps its last two
 * bytes: 10.5.1.11 becomes 127.20.1.11. Immutable.
 *
 * @param blocks the second byte of the loopback addresses for each network
 * @param lowestPort the lowest port that may be bound; lower ports are raised by {@value #SHIFT}
 */
public record LoopbackMap(Map<IpNetwork, Integer> blocks, int lowestPort) {
    /** Keeps 80 distinct from 8080, and 443 from 8443. */
    private static final int SHIFT = 10_000;

    /** Only the last two bytes of an address are preserved. */
    static final int WIDEST_PREFIX_BITS = 16;

    private static final int LOOPBACK = 127;
    private static final int KEPT = 0xFFFF;

    public LoopbackMap {
        blocks = new LinkedHashMap<>(blocks);
    }

    /** Maps an address. One outside all networks is returned unchanged. */
    public IpAddress address(IpAddress address) {
        for (var block : blocks.entrySet()) {
            if (block.getKey().contains(address)) {
                return IpAddress.v4(
                        (LOOPBACK << 24) | (block.getValue() << 16) | (address.lowBits() & KEPT));
            }
        }
        return address;
    }

    /** Maps a port. */
    public int port(int port) {
        return port < lowestPort ? port + SHIFT : port;
    }

    /** Maps a listening endpoint. */
    public Endpoint endpoint(Endpoint endpoint) {
        return new Endpoint(endpoint.address().map(this::address), port(endpoint.port()));
    }
}
