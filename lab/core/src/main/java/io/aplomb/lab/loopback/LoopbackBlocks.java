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
 * Reservation of loopback address blocks (127.20.0.0/16 and up), one per network, that no other lab
 * on this host uses. A block is held by listening on its last address, so a killed lab releases it
 * automatically.
 */
public final class LoopbackBlocks implements Closeable {
    /** Avoids 127.0 and 127.1, which are in common use. */
    private static final int FIRST = 20;

    private static final int LAST = 250;

    /** Used only for these reservations. */
    private static final int PORT = 55_006;

    private static final int LAST_ADDRESS = 0x7F00_FFFE;
    private static final int HIGHEST_PRIVILEGED_PORT = 1023;

    private final List<ServerSocket> reservations = new ArrayList<>();
    private final LoopbackMap map;

    private LoopbackBlocks(Collection<IpNetwork> networks) throws IOException {
        Map<IpNetwork, Integer> blocks = new LinkedHashMap<>();
        try {
            for (IpNetwork network : networks) {
                if (network.prefixBits() < LoopbackMap.WIDEST_PREFIX_BITS) {
                    throw new IOException(
                            "%s is too large for loopback addresses; use a /%d or smaller"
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

    /** Reserves a block for each network until this object is closed or the process exits. */
    public static LoopbackBlocks reserve(Collection<IpNetwork> networks) throws IOException {
        return new LoopbackBlocks(networks);
    }

    public LoopbackMap map() {
        return map;
    }

    private int reserve() throws IOException {
        for (int block = FIRST; block <= LAST; block++) {
            try {
                reservations.add(new ServerSocket(PORT, 1, last(block)));
                return block;
            } catch (IOException taken) {
                // Another lab holds this block.
            }
        }
        throw new IOException("all loopback addresses are taken by other labs");
    }

    /** Returns the lowest port that this user may bind, probed on one of this lab's addresses. */
    private int lowestPort() {
        try (ServerSocket _ =
                new ServerSocket(
                        HIGHEST_PRIVILEGED_PORT, 1, reservations.getFirst().getInetAddress())) {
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
        for (ServerSocket reservation : reservations) {
            reservation.close();
        }
    }
}
