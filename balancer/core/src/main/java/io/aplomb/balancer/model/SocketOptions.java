package io.aplomb.balancer.model;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What is asked of the kernel for each connection of one side, clients' or servers', gathered from
 * the line, its section and {@code global}. A 0 leaves the choice to the system.
 *
 * @param keepAlive {@code option tcpka}, null for no probes
 * @param noLinger {@code option nolinger}: a close is a reset
 * @param userTimeoutMs {@code tcp-ut}: how long sent data may stay unacknowledged
 * @param receiveBufferBytes {@code tune.rcvbuf.*}
 * @param sendBufferBytes {@code tune.sndbuf.*}
 * @param splice {@code option splice-*}; empty with {@code nosplice}
 */
public record SocketOptions(
        @Nullable KeepAlive keepAlive,
        boolean noLinger,
        int userTimeoutMs,
        int receiveBufferBytes,
        int sendBufferBytes,
        Set<Splice> splice) {

    public static final SocketOptions NONE = new SocketOptions(null, false, 0, 0, 0, Set.of());

    public SocketOptions {
        splice = Set.copyOf(splice);
    }

    /** Probes of a silent peer (tcp(7)): how many, after how long, how far apart. */
    public record KeepAlive(int count, int idleS, int intervalS) {}

    /** Which bytes go from socket to socket inside the kernel. */
    public enum Splice {
        REQUEST,
        RESPONSE,
        /** Either direction, while it carries bulk. */
        AUTO
    }
}
