package io.aplomb.lab.loopback;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.lab.topology.MachinePlan.Endpoint;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Which loopback address stands for which of a topology, and which port for which. An address keeps
 * its last two numbers: 10.5.1.11 is 127.20.1.11. Pure.
 *
 * @param blocks the second number of the loopback addresses, for each network
 * @param lowestPort that may be listened at; those below are {@value #SHIFT} higher
 */
public record LoopbackMap(Map<IpNetwork, Integer> blocks, int lowestPort) {
    /** Leaves 80 and 8080, 443 and 8443 two ports each. */
    private static final int SHIFT = 10_000;

    /** Of the address, two octets are kept. */
    static final int WIDEST_PREFIX_BITS = 16;

    private static final int LOOPBACK = 127;
    private static final int KEPT = 0xFFFF;

    /** Keeps a copy, in its order. */
    public LoopbackMap {
        blocks = new LinkedHashMap<>(blocks);
    }

    /** What stands for an address; itself when it is in none of the networks. */
    public IpAddress address(IpAddress address) {
        for (var block : blocks.entrySet()) {
            if (block.getKey().contains(address)) {
                return IpAddress.v4(
                        (LOOPBACK << 24) | (block.getValue() << 16) | (address.lowBits() & KEPT));
            }
        }
        return address;
    }

    /** What stands for a port. */
    public int port(int port) {
        return port < lowestPort ? port + SHIFT : port;
    }

    /** What stands for a place to listen at. */
    public Endpoint endpoint(Endpoint endpoint) {
        return new Endpoint(endpoint.address().map(this::address), port(endpoint.port()));
    }
}
