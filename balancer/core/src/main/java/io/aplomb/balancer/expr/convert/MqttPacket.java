package io.aplomb.balancer.expr.convert;

import io.aplomb.balancer.expr.value.ByteStrings;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parsed CONNECT or CONNACK packet of MQTT 3.1, 3.1.1 or 5.0. Section numbers refer to the OASIS
 * MQTT 5.0 standard.
 */
final class MqttPacket {
    static final int CONNECT = 1;
    static final int CONNACK = 2;

    private static final int VERSION_5 = 5;
    private static final int RESERVED_FLAG = 0x01;
    private static final int WILL_FLAG = 0x04;
    private static final int PASSWORD_FLAG = 0x40;
    private static final int USER_FLAG = 0x80;

    /** Encoding of a property (section 2.2.2.2). */
    private enum Form {
        BYTE,
        SHORT,
        INTEGER,
        TEXT,
        PAIR,
        UNKNOWN
    }

    private final ByteBuffer in;
    private final Map<String, String> fields = new HashMap<>();
    private int type;
    private boolean valid;
    private boolean hasProperties;

    private MqttPacket(byte[] bytes) {
        in = ByteBuffer.wrap(bytes);
    }

    /** Parses a packet. Returns null while it is incomplete. */
    static @Nullable MqttPacket read(byte[] bytes) {
        MqttPacket packet = new MqttPacket(bytes);
        try {
            return packet.parse() ? packet : null;
        } catch (BufferUnderflowException incomplete) {
            return null;
        }
    }

    static boolean isProperty(String name) {
        return name.matches("[1-9]\\d?") && formOf(Integer.parseInt(name)) != Form.UNKNOWN;
    }

    boolean isValid() {
        return valid;
    }

    /** Returns a field by name or a property by number. An omitted one is empty or 0. */
    @Nullable String field(int ofType, String name) {
        if (!valid || type != ofType || (isProperty(name) && !hasProperties)) {
            return null;
        }
        boolean number = isProperty(name) && formOf(Integer.parseInt(name)) != Form.TEXT;
        return fields.getOrDefault(name, number ? "0" : "");
    }

    /**
     * Parses the packet (section 2.1). Returns whether enough data has arrived to decide its
     * validity.
     */
    private boolean parse() {
        int first = readByte();
        type = first >> 4;
        int length = first == CONNECT << 4 || first == CONNACK << 4 ? variableInteger() : -1;
        if (length < 0 || length > in.remaining()) {
            return length < 0;
        }
        in.limit(in.position() + length);
        try {
            valid = (type == CONNECT ? connect() : connack()) && !in.hasRemaining();
        } catch (BufferUnderflowException longerThanAnnounced) {
            valid = false;
        }
        return true;
    }

    /** Parses a CONNECT packet (section 3.1). */
    private boolean connect() {
        String protocol = text("protocol_name");
        int version = number("protocol_version", readByte());
        int flags = number("flags", readByte());
        number("keepalive", in.getChar());
        hasProperties = version == VERSION_5;
        boolean known =
                version == 3
                        ? protocol.equals("MQIsdp")
                        : protocol.equals("MQTT") && (version == 4 || hasProperties);
        if (!known || (flags & RESERVED_FLAG) != 0 || !properties()) {
            return false;
        }
        text("client_identifier");
        if ((flags & WILL_FLAG) != 0) {
            if (!properties()) {
                return false;
            }
            text("will_topic");
            text("will_payload");
        }
        if ((flags & USER_FLAG) != 0) {
            text("username");
        }
        if ((flags & PASSWORD_FLAG) != 0) {
            text("password");
        }
        return true;
    }

    /**
     * Parses a CONNACK packet (section 3.2), whose version can only be inferred from its length.
     */
    private boolean connack() {
        int flags = number("flags", readByte());
        number("reason_code", readByte());
        hasProperties = in.hasRemaining();
        number("protocol_version", hasProperties ? VERSION_5 : 4);
        return flags <= 1 && properties();
    }

    private boolean properties() {
        int length = hasProperties ? variableInteger() : 0;
        int end = in.position() + length;
        while (in.position() < end) {
            int id = readByte();
            String name = Integer.toString(id);
            switch (formOf(id)) {
                case BYTE -> number(name, readByte());
                case SHORT -> number(name, in.getChar());
                case INTEGER -> number(name, in.getInt());
                case TEXT -> text(name);
                case PAIR -> {
                    text(name);
                    text(name);
                }
                case UNKNOWN -> {
                    return false;
                }
            }
        }
        return in.position() == end;
    }

    private static Form formOf(int id) {
        return switch (id) {
            case 1, 23, 25, 36, 37, 40, 41, 42 -> Form.BYTE;
            case 19, 33, 34 -> Form.SHORT;
            case 2, 17, 24, 39 -> Form.INTEGER;
            case 3, 8, 9, 18, 21, 22, 26, 28, 31 -> Form.TEXT;
            case 38 -> Form.PAIR;
            default -> Form.UNKNOWN;
        };
    }

    /**
     * Reads a variable byte integer (section 1.5.5). Returns -1 if it is longer than four bytes.
     */
    private int variableInteger() {
        int value = 0;
        for (int i = 0; i < Integer.BYTES; i++) {
            int b = readByte();
            value |= (b & 0x7F) << (7 * i);
            if (b < 0x80) {
                return value;
            }
        }
        return -1;
    }

    private int readByte() {
        return in.get() & 0xFF;
    }

    private int number(String name, int value) {
        fields.put(name, Integer.toUnsignedString(value));
        return value;
    }

    private String text(String name) {
        byte[] bytes = new byte[in.getChar()];
        in.get(bytes);
        String text = ByteStrings.text(bytes);
        fields.put(name, text);
        return text;
    }
}
