package io.aplomb.balancer.listener;

import io.aplomb.balancer.expr.fetch.ProxyFields;
import io.aplomb.base.net.IpAddress;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Decoder for the mandatory PROXY protocol header at the start of a connection (proxy-protocol.txt,
 * versions 1 and 2). It delays the session until the header is read.
 */
public final class ProxyHeaderReader extends ChannelInboundHandlerAdapter {

    private static final byte[] V2_SIGNATURE = {
        0x0D, 0x0A, 0x0D, 0x0A, 0x00, 0x0D, 0x0A, 0x51, 0x55, 0x49, 0x54, 0x0A
    };

    private static final byte[] V1_PREFIX = {'P', 'R', 'O', 'X', 'Y', ' '};

    private static final int V2_PREFIX_BYTES = 16;
    private static final int V1_MAX_BYTES = 107;
    private static final int FAMILY_V4 = 1;
    private static final int FAMILY_V6 = 2;
    private static final int TLV_HEAD_BYTES = 3;

    /** Maximum length of a host name. */
    private static final int MAX_AUTHORITY_BYTES = 255;

    /** Section 2.2.5. */
    private static final int MAX_UNIQUE_ID_BYTES = 128;

    private @Nullable ByteBuf input;
    private boolean activeHeld;

    /** Result of parsing the bytes received so far. */
    private enum Outcome {
        MORE,
        DONE,
        /** See {@link #error}. */
        INVALID
    }

    private HandshakeError error = HandshakeError.PROXY_NO_HEADER;

    private @Nullable ProxyHeader header;

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        activeHeld = true;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = InputBuffers.append(input, (ByteBuf) message);
        input = bytes;
        switch (parse(bytes)) {
            case MORE -> {}
            case DONE -> finish(ctx, bytes);
            case INVALID -> {
                ctx.fireUserEventTriggered(error);
                ChannelFuture _ = ctx.close();
            }
        }
    }

    /** Returns whether any part of the header has arrived. */
    boolean hasStarted() {
        return input != null;
    }

    private Outcome invalid(HandshakeError reason) {
        error = reason;
        return Outcome.INVALID;
    }

    private void finish(ChannelHandlerContext ctx, ByteBuf rest) {
        input = null;
        if (header != null) {
            ctx.fireUserEventTriggered(header);
        }
        if (activeHeld) {
            ctx.fireChannelActive();
        }
        if (rest.isReadable()) {
            ctx.fireChannelRead(rest);
        } else {
            rest.release();
        }
        ctx.pipeline().remove(this);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (input != null) {
            input.release();
            input = null;
        }
    }

    private Outcome parse(ByteBuf in) {
        int count = Math.min(in.readableBytes(), V2_SIGNATURE.length);
        boolean v2 = true;
        for (int i = 0; i < count && v2; i++) {
            v2 = in.getByte(in.readerIndex() + i) == V2_SIGNATURE[i];
        }
        if (v2) {
            return in.readableBytes() < V2_PREFIX_BYTES ? Outcome.MORE : parseV2(in);
        }
        return parseV1(in);
    }

    private Outcome parseV1(ByteBuf in) {
        int prefix = Math.min(in.readableBytes(), V1_PREFIX.length);
        for (int i = 0; i < prefix; i++) {
            if (in.getByte(in.readerIndex() + i) != V1_PREFIX[i]) {
                return invalid(HandshakeError.PROXY_NO_HEADER);
            }
        }
        int limit = Math.min(in.readableBytes(), V1_MAX_BYTES);
        int newline = in.indexOf(in.readerIndex(), in.readerIndex() + limit, (byte) '\n');
        if (newline < 0) {
            return in.readableBytes() >= V1_MAX_BYTES
                    ? invalid(HandshakeError.PROXY_TRUNCATED)
                    : Outcome.MORE;
        }
        int length = newline + 1 - in.readerIndex();
        String line = in.toString(in.readerIndex(), length, StandardCharsets.US_ASCII);
        String[] tokens = line.substring(0, length - 2).split(" ", -1);
        if (!line.endsWith("\r\n") || tokens.length < 2) {
            return invalid(HandshakeError.PROXY_BAD_HEADER);
        }
        in.skipBytes(length);
        if (tokens[1].equals("UNKNOWN")) {
            header = ProxyHeader.local();
            return Outcome.DONE;
        }
        if (!line.startsWith("PROXY TCP4 ") && !line.startsWith("PROXY TCP6 ")) {
            return invalid(HandshakeError.PROXY_BAD_PROTOCOL);
        }
        return tokens.length == 6 ? v1Addresses(tokens) : invalid(HandshakeError.PROXY_BAD_HEADER);
    }

    private Outcome v1Addresses(String[] tokens) {
        IpAddress source = IpAddress.parse(tokens[2]);
        IpAddress destination = IpAddress.parse(tokens[3]);
        int sourcePort = port(tokens[4]);
        int destinationPort = port(tokens[5]);
        boolean v4 = tokens[1].equals("TCP4");
        if (source == null
                || destination == null
                || source.v6() == v4
                || destination.v6() == v4
                || sourcePort < 0
                || destinationPort < 0) {
            return invalid(HandshakeError.PROXY_BAD_HEADER);
        }
        header = new ProxyHeader(source, sourcePort, destination, destinationPort, Map.of());
        return Outcome.DONE;
    }

    private static int port(String text) {
        try {
            int port = Integer.parseInt(text);
            return Character.isDigit(text.charAt(0)) && port <= 65_535 ? port : -1;
        } catch (NumberFormatException notNumeric) {
            return -1;
        }
    }

    private Outcome parseV2(ByteBuf in) {
        int base = in.readerIndex();
        int command = in.getUnsignedByte(base + 12);
        int family = in.getUnsignedByte(base + 13) >> 4;
        int length = in.getUnsignedShort(base + 14);
        if (command >> 4 != 2) {
            return invalid(HandshakeError.PROXY_NO_HEADER);
        }
        if ((command & 0xF) > 1) {
            return invalid(HandshakeError.PROXY_BAD_HEADER);
        }
        if (in.readableBytes() < V2_PREFIX_BYTES + length) {
            return Outcome.MORE;
        }
        ByteBuf block = in.readSlice(V2_PREFIX_BYTES + length).skipBytes(V2_PREFIX_BYTES);
        boolean proxied = (command & 0xF) == 1;
        header = proxied ? v2Addresses(block, family) : ProxyHeader.local();
        return header == null ? invalid(HandshakeError.PROXY_BAD_HEADER) : Outcome.DONE;
    }

    private static @Nullable ProxyHeader v2Addresses(ByteBuf block, int family) {
        if (family != FAMILY_V4 && family != FAMILY_V6) {
            return ProxyHeader.local();
        }
        int width = family == FAMILY_V4 ? 4 : 16;
        if (block.readableBytes() < 2 * width + 4) {
            return null;
        }
        byte[] source = new byte[width];
        byte[] destination = new byte[width];
        block.readBytes(source).readBytes(destination);
        int sourcePort = block.readUnsignedShort();
        int destinationPort = block.readUnsignedShort();
        Map<Integer, String> fields = fields(block);
        return fields == null
                ? null
                : new ProxyHeader(
                        IpAddress.ofBytes(source),
                        sourcePort,
                        IpAddress.ofBytes(destination),
                        destinationPort,
                        fields);
    }

    /**
     * Parses the TLVs after the addresses; the last of each type wins. Returns null if one is
     * truncated or invalid.
     */
    private static @Nullable Map<Integer, String> fields(ByteBuf block) {
        Map<Integer, String> fields = new HashMap<>();
        while (block.readableBytes() >= TLV_HEAD_BYTES) {
            int type = block.readUnsignedByte();
            int valueLength = block.readUnsignedShort();
            if (valueLength > block.readableBytes()
                    || (type == ProxyFields.CRC32C && fields.containsKey(type))
                    || !isValid(type, valueLength, block)) {
                return null;
            }
            String value =
                    block.readCharSequence(valueLength, StandardCharsets.ISO_8859_1).toString();
            fields.put(type, value);
        }
        return block.isReadable() ? null : fields;
    }

    /**
     * Validates a TLV.
     *
     * @param header the whole header, with its reader index at the TLV's value
     */
    private static boolean isValid(int type, int valueBytes, ByteBuf header) {
        return switch (type) {
            case ProxyFields.AUTHORITY -> valueBytes <= MAX_AUTHORITY_BYTES;
            case ProxyFields.UNIQUE_ID -> valueBytes <= MAX_UNIQUE_ID_BYTES;
            case ProxyFields.CRC32C -> valueBytes == Integer.BYTES && checksumMatches(header);
            default -> true;
        };
    }

    /** Verifies the checksum, which is computed with its own field zeroed (section 2.2.3). */
    private static boolean checksumMatches(ByteBuf header) {
        int at = header.readerIndex();
        byte[] zeroed = ByteBufUtil.getBytes(header, 0, header.writerIndex());
        Arrays.fill(zeroed, at, at + Integer.BYTES, (byte) 0);
        CRC32C checksum = new CRC32C();
        checksum.update(zeroed);
        return checksum.getValue() == header.getUnsignedInt(at);
    }
}
