package io.aplomb.balancer.listener;

import io.aplomb.base.net.IpAddress;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decoder for NetScaler's Client IP insertion header, which delays the session until the header is
 * read. The header has a magic number, lengths, and the IP and TCP headers of the client's packet.
 *
 * <pre>
 *  legacy:   magic(4) headers' length(4)                   headers
 *  standard: magic(4) length(4) type(2) headers' length(2) headers
 * </pre>
 */
public final class NetScalerHeaderReader extends ByteToMessageDecoder {

    private static final int LEGACY_PREFIX_BYTES = 8;
    private static final int STANDARD_PREFIX_BYTES = 12;
    private static final int IPV4_BYTES = 20;
    private static final int IPV6_BYTES = 40;
    private static final int TCP_BYTES = 20;
    private static final int PROTOCOL_TCP = 6;

    /** Far larger than both headers with all their options. */
    private static final int MAX_HEADERS_BYTES = 1_024;

    private final int magic;

    public NetScalerHeaderReader(int magic) {
        this.magic = magic;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        // Propagated after the header.
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < STANDARD_PREFIX_BYTES || !ctx.channel().isActive()) {
            return;
        }
        int at = in.readerIndex();
        boolean legacy = in.getByte(at + LEGACY_PREFIX_BYTES) != 0;
        int prefix = legacy ? LEGACY_PREFIX_BYTES : STANDARD_PREFIX_BYTES;
        long length = legacy ? in.getUnsignedInt(at + 4) : in.getUnsignedShort(at + 10);
        if (in.getInt(at) != magic) {
            refuse(ctx, HandshakeError.CIP_BAD_MAGIC);
        } else if (length < IPV4_BYTES + TCP_BYTES || length > MAX_HEADERS_BYTES) {
            refuse(ctx, HandshakeError.CIP_TRUNCATED);
        } else if (in.readableBytes() >= prefix + length) {
            ProxyHeader header = addresses(in.skipBytes(prefix).readSlice((int) length));
            if (header == null) {
                refuse(ctx, HandshakeError.CIP_BAD_PROTOCOL);
                return;
            }
            ctx.fireUserEventTriggered(header).fireChannelActive();
            ctx.pipeline().remove(this);
        }
    }

    /**
     * Extracts the addresses (RFC 791 section 3.1, RFC 8200 section 3). Returns null unless the
     * packet is TCP over IPv4 or IPv6.
     */
    private static @Nullable ProxyHeader addresses(ByteBuf packet) {
        int version = packet.getUnsignedByte(0) >> 4;
        boolean v4 = version == 4;
        int tcp = v4 ? 4 * (packet.getByte(0) & 0xF) : IPV6_BYTES;
        if ((!v4 && version != 6)
                || packet.getByte(v4 ? 9 : 6) != PROTOCOL_TCP
                || tcp < IPV4_BYTES
                || tcp + TCP_BYTES > packet.readableBytes()) {
            return null;
        }
        int source = v4 ? 12 : 8;
        int width = v4 ? 4 : 16;
        return new ProxyHeader(
                IpAddress.ofBytes(ByteBufUtil.getBytes(packet, source, width)),
                packet.getUnsignedShort(tcp),
                IpAddress.ofBytes(ByteBufUtil.getBytes(packet, source + width, width)),
                packet.getUnsignedShort(tcp + 2),
                null);
    }

    private static void refuse(ChannelHandlerContext ctx, HandshakeError error) {
        ctx.fireUserEventTriggered(error);
        ChannelFuture _ = ctx.close();
    }

    /** Returns the error for a connection that ended before its header was complete. */
    static HandshakeError errorAt(ConnectionSetup.Failure failure) {
        return switch (failure) {
            case CLOSED -> HandshakeError.CIP_EMPTY;
            case BROKEN -> HandshakeError.CIP_ABORTED;
            case TIMEOUT -> HandshakeError.CIP_TIMEOUT;
        };
    }
}
