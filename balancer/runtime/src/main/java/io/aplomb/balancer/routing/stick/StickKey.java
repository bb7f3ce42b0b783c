package io.aplomb.balancer.routing.stick;

import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.StickTableSpec;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Key type of a stick table, which converts samples to keys and orders and formats them. */
record StickKey(StickTableSpec.KeyType type, int lengthBytes) {

    private static final long INTEGER_BITS = 0xffff_ffffL;

    SampleType sampleType() {
        return switch (type) {
            case IP -> SampleType.IPV4;
            case IPV6 -> SampleType.IPV6;
            case INTEGER -> SampleType.SINT;
            case STRING -> SampleType.STR;
            case BINARY -> SampleType.BIN;
        };
    }

    /** Returns the type name used in "show table". */
    String typeName() {
        return switch (type) {
            case IP -> "ip";
            case IPV6 -> "ipv6";
            case INTEGER -> "integer";
            case STRING -> "string";
            case BINARY -> "binary";
        };
    }

    /** Converts a sample to a key of the table's length. Returns null if it cannot be converted. */
    @Nullable Value of(Value sample) {
        return switch (sample.castTo(sampleType())) {
            case null -> null;
            case Value.IntValue(long number) -> Value.of(number & INTEGER_BITS);
            case Value.TextValue(String text) when text.length() > lengthBytes ->
                    Value.of(text.substring(0, lengthBytes));
            case Value.BinaryValue(byte[] bytes) when bytes.length != lengthBytes ->
                    Value.of(Arrays.copyOf(bytes, lengthBytes));
            case Value key -> key;
        };
    }

    static String text(Value key) {
        return switch (key) {
            case Value.BoolValue(boolean flag) -> flag ? "1" : "0";
            case Value.IntValue(long number) -> Long.toString(number);
            case Value.IpValue ip -> ip.address().toString();
            case Value.TextValue(String text) -> printable(text);
            case Value.BinaryValue(byte[] bytes) -> HexFormat.of().withUpperCase().formatHex(bytes);
            case Value.MethodValue(String method) -> printable(method);
        };
    }

    /** Escapes a key, which comes from clients and must not break the output's line structure. */
    private static String printable(String text) {
        var shown = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case ' ', '=', '\\' -> shown.append('\\').append(c);
                case '\n' -> shown.append("\\n");
                case '\r' -> shown.append("\\r");
                case '\t' -> shown.append("\\t");
                default -> {
                    if (c < ' ' || c > '~') {
                        shown.append("\\x%02X".formatted((int) c));
                    } else {
                        shown.append(c);
                    }
                }
            }
        }
        return shown.toString();
    }

    /** Compares two keys of the same table in display order. */
    static int compare(Value one, Value other) {
        if (one instanceof Value.IpValue a && other instanceof Value.IpValue b) {
            return a.address().compareTo(b.address());
        }
        if (one instanceof Value.IntValue a && other instanceof Value.IntValue b) {
            return Long.compare(a.number(), b.number());
        }
        if (one instanceof Value.BinaryValue a && other instanceof Value.BinaryValue b) {
            return Arrays.compareUnsigned(a.bytes(), b.bytes());
        }
        return text(one).compareTo(text(other));
    }
}
