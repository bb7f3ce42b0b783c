package io.aplomb.lab.loopback;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Loopback addresses that no other lab of this computer uses: 127.20.0.0/16 and so on, one block
 * for each network. Who listens at a block's last address has it, so a killed lab gives it back.
 */
public final class LoopbackBlocks implements Closeable {
    /** Far from 127.0 and 127.1, which have uses. */
    private static final int FIRST = 20;

    private static final int LAST = 250;

    /** Nobody listens there but labs. */
    private static final int PORT = 55_006;

    private static final int LAST_ADDRESS = 0x7F00_FFFE;
    private static final int HIGHEST_PRIVILEGED_PORT = 1023;

    private final List<ServerSocket> holds = new ArrayList<>();
    private final LoopbackMap map;

    private LoopbackBlocks(Collection<IpNetwork> networks) throws IOException {
        Map<IpNetwork, Integer> blocks = new LinkedHashMap<>();
        try {
            for (IpNetwork network : networks) {
                if (network.prefixBits() < LoopbackMap.WIDEST_PREFIX_BITS) {
                    throw new IOException(
                            "%s is too large for loopback addresses; use a /%d or a smaller one"
                                    .formatted(network, LoopbackMap.WIDEST_PREFIX_BITS));
                }
                blocks.put(network, reserve());
            }
            map = new LoopbackMap(blocks, lowestPort());
        } catch (IOException refused) {
            close();
            throw refused;
        }
    }

    /** Takes a block for each network until this is closed, or this process has ended. */
    public static LoopbackBlocks reserve(Collection<IpNetwork> networks) throws IOException {
        return new LoopbackBlocks(networks);
    }

    public LoopbackMap map() {
        return map;
    }

    private int reserve() throws IOException {
        for (int block = FIRST; block <= LAST; block++) {
            try {
                holds.add(new ServerSocket(PORT, 1, last(block)));
                return block;
            } catch (IOException taken) {
                // Another lab has it.
            }
        }
        throw new IOException("all loopback addresses are taken by other labs");
    }

    /** The first port that this user may listen at, found out at an address that is this lab's. */
    private int lowestPort() {
        try (ServerSocket _ =
                new ServerSocket(HIGHEST_PRIVILEGED_PORT, 1, holds.getFirst().getInetAddress())) {
            return 1;
        } catch (IOException refused) {
            return HIGHEST_PRIVILEGED_PORT + 1;
        }
    }

    private static InetAddress last(int block) throws IOException {
        return InetAddress.getByAddress(IpAddress.v4(LAST_ADDRESS | block << 16).toBytes());
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket hold : holds) {
            hold.close();
        }
    }
}
