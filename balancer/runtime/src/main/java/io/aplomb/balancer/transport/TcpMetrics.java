package io.aplomb.balancer.transport;

import io.aplomb.balancer.expr.facts.TcpFacts;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import io.netty.channel.unix.RawUnixChannelOption;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** Snapshot of the kernel's statistics for a TCP connection (TCP_INFO in tcp(7)). */
public final class TcpMetrics implements TcpFacts {

    /** Offset of {@code tcpi_bytes_acked} (Linux 4.1), which Netty's class lacks. */
    private static final int BYTES_ACKED_OFFSET = 120;

    private static final int IPPROTO_TCP = 6;
    private static final RawUnixChannelOption TCP_INFO =
            new RawUnixChannelOption("TCP_INFO", IPPROTO_TCP, 11, BYTES_ACKED_OFFSET + Long.BYTES);

    private final EpollTcpInfo info;

    private TcpMetrics(EpollTcpInfo info) {
        this.info = info;
    }

    /** Returns the current statistics, or null if the channel is closed or not TCP. */
    public static @Nullable TcpFacts of(Channel channel) {
        if (!(channel instanceof EpollSocketChannel socket) || !socket.isOpen()) {
            return null;
        }
        try {
            return new TcpMetrics(socket.tcpInfo());
        } catch (ChannelException closed) {
            return null;
        }
    }

    /**
     * Returns the number of bytes that the server of an outgoing connection has acknowledged,
     * counting the SYN as one, or 0 if unknown.
     */
    public static long acknowledgedBytes(Channel channel) {
        if (!(channel instanceof EpollSocketChannel) || !channel.isOpen()) {
            return 0;
        }
        try {
            return channel.config()
                    .getOption(TCP_INFO)
                    .clear()
                    .order(ByteOrder.nativeOrder())
                    .getLong(BYTES_ACKED_OFFSET);
        } catch (ChannelException closed) {
            return 0;
        }
    }

    @Override
    public long rttUs() {
        return info.rtt();
    }

    @Override
    public long rttVarianceUs() {
        return info.rttvar();
    }

    @Override
    public long unacknowledged() {
        return info.unacked();
    }

    @Override
    public long selectivelyAcknowledged() {
        return info.sacked();
    }

    @Override
    public long lost() {
        return info.lost();
    }

    @Override
    public long retransmissions() {
        return info.retrans();
    }

    @Override
    public long forwardAcknowledged() {
        return info.fackets();
    }

    @Override
    public long reordering() {
        return info.reordering();
    }
}
