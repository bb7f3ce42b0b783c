package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.routing.peers.PeerMessage.Control;
import io.aplomb.balancer.routing.peers.PeerMessage.ErrorMessage;
import io.aplomb.balancer.routing.stick.Columns;
import io.aplomb.balancer.routing.stick.Columns.Column;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Decoder for peers protocol messages. */
final class MessageReader {

    /** Maximum payload size. HAProxy's limit is its {@code tune.bufsize}, 16 KiB by default. */
    static final int MAX_CONTENT = 1 << 18;

    /** Maximum number of elements of an array type (HAProxy manual, {@code gpc(<nb>)}). */
    private static final int MAX_ELEMENTS = 100;

    private static final int HEADER_BYTES = 2;
    private static final int MAX_LENGTH_BYTES = 5;

    private MessageReader() {}

    /**
     * Decodes the next message. Returns null and leaves the buffer unchanged if it is incomplete.
     *
     * @throws PeerProtocolException if the input violates the protocol
     */
    static @Nullable PeerMessage next(ByteBuf in) throws PeerProtocolException {
        if (in.readableBytes() < HEADER_BYTES) {
            return null;
        }
        int start = in.readerIndex();
        int messageClass = in.readUnsignedByte();
        int type = in.readUnsignedByte();
        if (type < MessageWriter.WITH_CONTENT) {
            return plain(messageClass, type);
        }
        ByteBuf content = content(in);
        if (content == null) {
            in.readerIndex(start);
            return null;
        }
        return messageClass == MessageWriter.TABLE_CLASS
                ? ofTable(type, content)
                : new PeerMessage.Unknown();
    }

    private static PeerMessage plain(int messageClass, int type) throws PeerProtocolException {
        if (messageClass == MessageWriter.CONTROL_CLASS && type < Control.values().length) {
            return Control.values()[type];
        }
        if (messageClass == MessageWriter.ERROR_CLASS && type < ErrorMessage.values().length) {
            return ErrorMessage.values()[type];
        }
        if (messageClass == MessageWriter.RESERVED_CLASS) {
            throw PeerProtocolException.malformed("message of the reserved class");
        }
        return new PeerMessage.Unknown();
    }

    private static @Nullable ByteBuf content(ByteBuf in) throws PeerProtocolException {
        int available = in.readableBytes();
        long length;
        try {
            length = Varint.read(in);
        } catch (PeerProtocolException truncated) {
            if (available < MAX_LENGTH_BYTES) {
                return null;
            }
            throw truncated;
        }
        if (length < 0 || length > MAX_CONTENT) {
            throw PeerProtocolException.tooLong(length);
        }
        return in.readableBytes() < length ? null : in.readSlice((int) length);
    }

    private static PeerMessage ofTable(int type, ByteBuf content) throws PeerProtocolException {
        return switch (type) {
            case MessageWriter.UPDATE -> update(content, true, false);
            case MessageWriter.NEXT_UPDATE -> update(content, false, false);
            case MessageWriter.TIMED_UPDATE -> update(content, true, true);
            case MessageWriter.NEXT_TIMED_UPDATE -> update(content, false, true);
            case MessageWriter.DEFINITION -> new PeerMessage.Definition(definition(content));
            case MessageWriter.SWITCH ->
                    new PeerMessage.Switch(Varint.readInt(content, Integer.MAX_VALUE));
            case MessageWriter.ACKNOWLEDGEMENT ->
                    new PeerMessage.Acknowledgement(
                            Varint.readInt(content, Integer.MAX_VALUE), fixed(content));
            default -> new PeerMessage.Unknown();
        };
    }

    private static PeerMessage update(ByteBuf content, boolean numbered, boolean timed)
            throws PeerProtocolException {
        OptionalInt number = numbered ? OptionalInt.of(fixed(content)) : OptionalInt.empty();
        OptionalLong expiresInMs =
                timed
                        ? OptionalLong.of(Integer.toUnsignedLong(fixed(content)))
                        : OptionalLong.empty();
        return new PeerMessage.Update(number, expiresInMs, content);
    }

    private static int fixed(ByteBuf content) throws PeerProtocolException {
        if (content.readableBytes() < Integer.BYTES) {
            throw PeerProtocolException.malformed("message truncated inside a number");
        }
        return content.readInt();
    }

    private static TableDefinition definition(ByteBuf content) throws PeerProtocolException {
        int id = Varint.readInt(content, Integer.MAX_VALUE);
        String name = text(content);
        int keyType = Varint.readInt(content, Integer.MAX_VALUE);
        int keyLength = Varint.readInt(content, Integer.MAX_VALUE);
        long stored = Varint.read(content);
        // Version 2.0 definitions end here; such peers store no arrays.
        long expireMs = content.isReadable() ? Varint.read(content) : 0;
        List<Column> columns = new ArrayList<>();
        for (int number = 0; number < Columns.ORDER.size(); number++) {
            if ((stored & (1L << number)) != 0) {
                columns.add(column(number, content));
            }
        }
        return new TableDefinition(id, name, keyType, keyLength, columns, expireMs);
    }

    private static Column column(int number, ByteBuf content) throws PeerProtocolException {
        TableDataType type = Columns.ORDER.get(number);
        if (!type.isArray() && (!type.isRate() || !content.isReadable())) {
            return new Column(type, 1, 0);
        }
        if (Varint.read(content) != number) {
            throw PeerProtocolException.malformed(
                    "parameters do not belong to data type " + type.keyword());
        }
        int elements = type.isArray() ? Varint.readInt(content, MAX_ELEMENTS) : 1;
        long periodMs = type.isRate() ? Varint.read(content) : 0;
        return new Column(type, elements, periodMs);
    }

    /** Decodes a length-prefixed string. */
    static String text(ByteBuf content) throws PeerProtocolException {
        int length = Varint.readInt(content, MAX_CONTENT);
        if (content.readableBytes() < length) {
            throw PeerProtocolException.malformed("message truncated inside a string");
        }
        return content.readString(length, StandardCharsets.ISO_8859_1);
    }
}
