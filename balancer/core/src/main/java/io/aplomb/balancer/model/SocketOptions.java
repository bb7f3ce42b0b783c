package io.aplomb.balancer.model;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Socket options for the client or server connections, merged from the line, its section and {@code
 * global}. Zero selects the system default.
 *
 * @param keepAlive {@code option tcpka}, null for no probes
 * @param noLinger {@code option nolinger}: close with a reset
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

    /**
     * TCP keepalive probes (tcp(7)): their count, the idle time before the first, and their
     * interval.
     */
    public record KeepAlive(int count, int idleS, int intervalS) {}

    /** Direction in which data is spliced between sockets in the kernel. */
    public enum Splice {
        REQUEST,
        RESPONSE,
        /** Either direction, during bulk transfers. */
        AUTO
    }
}
