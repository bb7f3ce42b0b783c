package io.aplomb.balancer.upstream;

import io.aplomb.balancer.model.SendProxy;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.base.net.IpAddress;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Encoder of PROXY protocol headers (versions 1 and 2), which pass the client's address to a
 * server.
 */
public final class ProxyProtocol {

    private static final byte[] V2_SIGNATURE = {
        0x0D, 0x0A, 0x0D, 0x0A, 0x00, 0x0D, 0x0A, 0x51, 0x55, 0x49, 0x54, 0x0A
    };

    private static final int V2_PROXY = 0x21;
    private static final int V2_LOCAL = 0x20;
    private static final int V2_UNSPECIFIED = 0x00;
    private static final int V2_TCP_OVER_V4 = 0x11;
    private static final int V2_TCP_OVER_V6 = 0x21;
    private static final int V2_LENGTH_OFFSET = 14;
    private static final int V2_HEAD_BYTES = 16;
    private static final int INITIAL_CAPACITY_BYTES = 128;

    private ProxyProtocol() {}

    /** Returns the header, or null if none is configured. */
    static @Nullable ByteBuf header(SendProxy config, Stream stream, Loop loop) {
        return switch (config.version()) {
            case NONE -> null;
            case V1 -> v1(stream.client(), loop.allocator().ioBuffer(INITIAL_CAPACITY_BYTES));
            case V2 -> v2(config, stream, loop);
        };
    }

    /**
     * Returns the header for a health check, which has no client and describes its own connection.
     *
     * @param version the version used for the server's traffic; version 1 is used if there is none
     * @param neverLocal whether version 2 includes the addresses instead of the LOCAL command
     */
    public static byte[] ofCheck(
            SendProxy.Version version, StreamConnection own, boolean neverLocal) {
        ByteBuf out = Unpooled.buffer(INITIAL_CAPACITY_BYTES);
        if (version != SendProxy.Version.V2) {
            return ByteBufUtil.getBytes(v1(own, out));
        }
        addresses(out.writeBytes(V2_SIGNATURE), neverLocal ? own : new StreamConnection());
        return ByteBufUtil.getBytes(
                out.setShort(V2_LENGTH_OFFSET, out.writerIndex() - V2_HEAD_BYTES));
    }

    /** Returns a header without addresses, or an empty array if none is configured. */
    public static byte[] withoutClient(SendProxy.Version version) {
        return version == SendProxy.Version.NONE
                ? new byte[0]
                : ofCheck(version, new StreamConnection(), false);
    }

    private static ByteBuf v1(StreamConnection client, ByteBuf out) {
        IpAddress from = client.source();
        IpAddress to = client.destination();
        String line = "PROXY UNKNOWN\r\n";
        if (from != null && to != null) {
            boolean v6 = from.v6() || to.v6();
            line =
                    "PROXY %s %s %s %d %d\r\n"
                            .formatted(
                                    v6 ? "TCP6" : "TCP4",
                                    v6 ? from.toV6() : from,
                                    v6 ? to.toV6() : to,
                                    client.sourcePort(),
                                    client.destinationPort());
        }

        out.writeCharSequence(line, StandardCharsets.US_ASCII);
        return out;
    }

    private static ByteBuf v2(SendProxy config, Stream stream, Loop loop) {
        ByteBuf out = loop.allocator().ioBuffer(INITIAL_CAPACITY_BYTES);
        int start = out.writerIndex();
        out.writeBytes(V2_SIGNATURE);
        addresses(out, stream.client());
        ProxyFieldWriter fields = new ProxyFieldWriter(out, stream);
        fields.write(config);
        out.setShort(start + V2_LENGTH_OFFSET, out.writerIndex() - start - V2_HEAD_BYTES);
        fields.finish(start);
        return out;
    }

    /** Writes the command, family, a length placeholder and the addresses. */
    private static void addresses(ByteBuf out, StreamConnection client) {
        IpAddress from = client.source();
        IpAddress to = client.destination();
        if (from == null || to == null) {
            out.writeByte(V2_LOCAL).writeByte(V2_UNSPECIFIED).writeShort(0);
            return;
        }
        out.writeByte(V2_PROXY);
        boolean v6 = from.v6() || to.v6();
        out.writeByte(v6 ? V2_TCP_OVER_V6 : V2_TCP_OVER_V4);
        out.writeShort(0);
        out.writeBytes((v6 ? from.toV6() : from).toBytes());
        out.writeBytes((v6 ? to.toV6() : to).toBytes());
        out.writeShort(client.sourcePort()).writeShort(client.destinationPort());
    }
}
