package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.PeerMessage.Control;
import io.aplomb.balancer.routing.peers.PeerMessage.ErrorMessage;
import io.aplomb.balancer.routing.stick.Columns;
import io.aplomb.balancer.routing.stick.Columns.Column;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/** Encoder for peers protocol messages. */
final class MessageWriter {

    static final int CONTROL_CLASS = 0;
    static final int ERROR_CLASS = 1;
    static final int TABLE_CLASS = 10;
    static final int RESERVED_CLASS = 255;

    /** Message types from this value upwards have a length-prefixed payload. */
    static final int WITH_CONTENT = 0x80;

    static final int UPDATE = 0x80;
    static final int NEXT_UPDATE = 0x81;
    static final int DEFINITION = 0x82;
    static final int SWITCH = 0x83;
    static final int ACKNOWLEDGEMENT = 0x84;
    static final int TIMED_UPDATE = 0x85;
    static final int NEXT_TIMED_UPDATE = 0x86;

    private MessageWriter() {}

    static void write(ByteBuf out, Control message) {
        out.writeByte(CONTROL_CLASS).writeByte(message.ordinal());
    }

    static void write(ByteBuf out, ErrorMessage message) {
        out.writeByte(ERROR_CLASS).writeByte(message.ordinal());
    }

    static void write(ByteBuf out, PeerMessage.Acknowledgement message) {
        ByteBuf content = Unpooled.buffer();
        Varint.write(content, message.table());
        content.writeInt(message.update());
        write(out, ACKNOWLEDGEMENT, content);
    }

    static void write(ByteBuf out, TableDefinition table) {
        ByteBuf content = Unpooled.buffer();
        Varint.write(content, table.id());
        text(content, table.name());
        Varint.write(content, table.keyType());
        Varint.write(content, table.keyLength());
        ByteBuf parameters = Unpooled.buffer();
        for (Column column : table.columns()) {
            int number = Columns.ORDER.indexOf(column.type());
            if (column.type().isArray() || column.type().isRate()) {
                Varint.write(parameters, number);
            }
            if (column.type().isArray()) {
                Varint.write(parameters, column.elements());
            }
            if (column.type().isRate()) {
                Varint.write(parameters, column.periodMs());
            }
        }
        Varint.write(content, table.dataTypes());
        Varint.write(content, table.expireMs());
        content.writeBytes(parameters);
        write(out, DEFINITION, content);
    }

    /** Writes a stick table message with a length-prefixed payload. */
    static void write(ByteBuf out, int type, ByteBuf content) {
        out.writeByte(TABLE_CLASS).writeByte(type);
        Varint.write(out, content.readableBytes());
        out.writeBytes(content);
    }

    static void text(ByteBuf out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        Varint.write(out, bytes.length);
        out.writeBytes(bytes);
    }
}
