package io.aplomb.vip.virtualserver;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.RawSocket;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.vip.model.Checker;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Request and reply over a connected datagram socket. Unlike the JDK's sockets, it can send ICMP,
 * and it reports every ICMP error instead of only an unreachable port.
 */
final class DatagramExchange {
    // <bits/in.h>
    private static final int IPPROTO_IP = 0;
    private static final int IP_RECVERR = 11;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_RECVERR = 25;

    /**
     * The socket is polled at intervals up to this, because poll(2) would block a virtual thread's
     * carrier.
     */
    private static final long MAX_PAUSE_MS = 100;

    private DatagramExchange() {}

    /**
     * Sends a request, and returns the first datagram that is a reply, or empty after the target's
     * timeout.
     *
     * @param type the socket type, such as {@link RawSocket#SOCK_DGRAM}
     * @throws IOException if the server is unreachable
     */
    static Optional<byte[]> run(
            Checker.Target target,
            int type,
            int protocol,
            byte[] request,
            Predicate<byte[]> isReply)
            throws IOException, InterruptedException {
        boolean v6 = target.address().v6();
        try (RawSocket socket =
                RawSocket.open(
                        v6 ? SocketAddresses.AF_INET6 : SocketAddresses.AF_INET, type, protocol)) {
            socket.option(v6 ? IPPROTO_IPV6 : IPPROTO_IP, v6 ? IPV6_RECVERR : IP_RECVERR, 1);
            IpAddress source =
                    Objects.requireNonNullElse(
                            target.bindAddress(), v6 ? IpAddress.v6(0, 0) : IpAddress.v4(0));
            boolean hasPorts = type == RawSocket.SOCK_DGRAM;
            socket.bind(SocketAddresses.inetWithPort(source, hasPorts ? target.bindPort() : 0));
            byte[] server =
                    SocketAddresses.inetWithPort(target.address(), hasPorts ? target.port() : 0);
            socket.connect(server);
            socket.send(request, server);
            return awaitReply(socket, target.connectTimeoutNs(), isReply);
        }
    }

    private static Optional<byte[]> awaitReply(
            RawSocket socket, long timeoutNs, Predicate<byte[]> isReply)
            throws IOException, InterruptedException {
        long endNs = System.nanoTime() + timeoutNs;
        long pauseMs = 1;
        while (true) {
            // The clock is read first, so that a pause of this process does not hide a reply.
            boolean expired = System.nanoTime() - endNs >= 0;
            Optional<byte[]> received = socket.receive().map(datagram -> datagram.bytes());
            if (received.filter(isReply).isPresent()) {
                return received;
            }
            if (expired) {
                return Optional.empty();
            }
            if (received.isEmpty()) {
                Thread.sleep(pauseMs);
                pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
            }
        }
    }
}
