package io.aplomb.testkit;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * TCP ports for programs that a test starts later. One that the kernel chose and got back may be
 * chosen again in the meantime, for a listener or a connection; these lie below the kernel's range
 * (ip_local_port_range, ip(7)) and are given in turn. Any thread.
 */
public final class Ports {
    private static final int FIRST = 20_000;
    private static final int COUNT = 12_000;

    /** Builds that run side by side begin at different places. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private Ports() {}

    /** One on which nobody listens, at any address. */
    public static int free() {
        for (int tries = 0; tries < COUNT; tries++) {
            int port = FIRST + NEXT.getAndIncrement() % COUNT;
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no port is free");
    }

    /** Whether nobody listens on it, at any address. */
    public static boolean isFree(int port) {
        try (Socket probe = new Socket()) {
            // Bound and never listening: a copy in a child that is just being forked hinders
            // nobody.
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
