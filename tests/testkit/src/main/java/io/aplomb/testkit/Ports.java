package io.aplomb.testkit;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates TCP ports for programs that a test starts later. A port that the kernel assigned and
 * that was then released could be reassigned in the meantime, so these ports lie below the
 * ephemeral range (ip_local_port_range, ip(7)) and are handed out in sequence. Thread-safe.
 */
public final class Ports {
    private static final int FIRST = 20_000;
    private static final int COUNT = 12_000;

    /** A random start keeps concurrent builds apart. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private Ports() {}

    /** Returns a port that has no listener on any address. */
    public static int free() {
        for (int tries = 0; tries < COUNT; tries++) {
            int port = FIRST + NEXT.getAndIncrement() % COUNT;
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no port is free");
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
}
