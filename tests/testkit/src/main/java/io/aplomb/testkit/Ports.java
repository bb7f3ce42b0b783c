package io.aplomb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Allocates TCP and UDP ports that a test binds later, binds more than once, or needs to be closed.
 * Thread-safe.
 *
 * <p>A port that the kernel assigned and that was then released could be reassigned in the
 * meantime, so these ports lie below the ephemeral range (ip_local_port_range, ip(7)). That space
 * is divided into blocks. A JVM reserves a block by binding its first port until the JVM exits, so
 * no two running JVMs return the same port, whichever users they belong to. A JVM repeats its own
 * ports only when no block is left.
 */
public final class Ports {
    private static final int FIRST = 20_000;
    private static final int BLOCK_SIZE = 200;
    private static final int BLOCKS = 60;

    /** The sockets that reserve the blocks. They would be closed if they became unreachable. */
    private static final List<Socket> RESERVATIONS = new ArrayList<>();

    private static final List<Integer> PORTS = new ArrayList<>();
    private static int nextIndex;

    private Ports() {}

    /**
     * Returns a port that has no TCP listener and no UDP socket on any address.
     *
     * @throws IllegalStateException if there is none
     */
    public static synchronized int free() {
        try {
            for (int tries = 0; tries < BLOCKS * BLOCK_SIZE; tries++) {
                if (nextIndex == PORTS.size() && !reserveBlock()) {
                    nextIndex = 0;
                }
                if (PORTS.isEmpty()) {
                    break;
                }
                int port = PORTS.get(nextIndex++);
                if (isFree(port) && !hasUdpSocket(port)) {
                    return port;
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        throw new IllegalStateException(
                "no port is free; this JVM has reserved " + RESERVATIONS.size() + " blocks");
    }

    /** Returns whether the port has no listener on any address. */
    public static boolean isFree(int port) {
        try (Socket probe = new Socket()) {
            // Bind without listening, so that a copy inherited by a child being forked does not
            // block the port.
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    /** Adds the ports of another block, and returns false if all blocks are reserved. */
    private static boolean reserveBlock() throws IOException {
        // A random start avoids the ports on which the connections of the last JVM linger.
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++) {
            int first = FIRST + (start + i) % BLOCKS * BLOCK_SIZE;
            Socket reservation = new Socket();
            try {
                reservation.setReuseAddress(false);
                reservation.bind(new InetSocketAddress(first));
                RESERVATIONS.add(reservation);
                IntStream.range(first + 1, first + BLOCK_SIZE).forEach(PORTS::add);
                return true;
            } catch (BindException taken) {
                reservation.close();
            }
        }
        return false;
    }

    /** Reads the kernel's tables, because a child being forked could inherit a probing socket. */
    private static boolean hasUdpSocket(int port) throws IOException {
        String suffixOfAddress = ":%04X ".formatted(port);
        for (String name : List.of("udp", "udp6")) {
            Path table = Path.of("/proc/net", name);
            if (Files.exists(table) && Files.readString(table).contains(suffixOfAddress)) {
                return true;
            }
        }
        return false;
    }
}
