package io.aplomb.vip.virtualserver;

import io.aplomb.linux.RawSocket;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.virtualserver.RealServerCheck.Result;
import io.aplomb.vip.vrrp.wire.InternetChecksum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * {@code PING_CHECK}: succeeds if an echo request is answered (RFC 792, RFC 4443 section 4).
 * Requires CAP_NET_RAW.
 */
record PingCheck(Checker.Ping config) implements RealServerCheck {
    private static final int IPPROTO_ICMP = 1;
    private static final int IPPROTO_ICMPV6 = 58;
    private static final byte REQUEST_V4 = 8;
    private static final byte REPLY_V4 = 0;
    private static final byte REQUEST_V6 = (byte) 128;
    private static final byte REPLY_V6 = (byte) 129;
    private static final int CHECKSUM_OFFSET = 2;

    /**
     * The identifier, the sequence number and the data start here. They are random, and the reply
     * repeats them.
     */
    private static final int ECHOED_OFFSET = 4;

    private static final int MESSAGE_BYTES = 64;

    @Override
    public Result run() throws IOException, InterruptedException {
        boolean v6 = config.target().address().v6();
        byte[] request = new byte[MESSAGE_BYTES];
        ThreadLocalRandom.current().nextBytes(request);
        ByteBuffer header =
                ByteBuffer.wrap(request).putInt(0, 0).put(0, v6 ? REQUEST_V6 : REQUEST_V4);
        // For ICMPv6, the kernel replaces the checksum.
        header.putShort(CHECKSUM_OFFSET, (short) InternetChecksum.of(request));
        return DatagramExchange.run(
                                config.target(),
                                RawSocket.SOCK_RAW,
                                v6 ? IPPROTO_ICMPV6 : IPPROTO_ICMP,
                                request,
                                packet -> isReply(packet, request, v6 ? REPLY_V6 : REPLY_V4))
                        .isPresent()
                ? Result.passed("answered")
                : Result.failed("no reply");
    }

    /** Compares from the end, because a raw IPv4 socket also returns the IP header. */
    private static boolean isReply(byte[] packet, byte[] request, byte type) {
        int start = packet.length - MESSAGE_BYTES;
        return start >= 0
                && packet[start] == type
                && Arrays.equals(
                        packet,
                        start + ECHOED_OFFSET,
                        packet.length,
                        request,
                        ECHOED_OFFSET,
                        MESSAGE_BYTES);
    }
}
