package io.aplomb.balancer.expr.value;

import io.aplomb.balancer.expr.value.Value.BinaryValue;
import io.aplomb.balancer.expr.value.Value.BoolValue;
import io.aplomb.balancer.expr.value.Value.IntValue;
import io.aplomb.balancer.expr.value.Value.IpValue;
import io.aplomb.balancer.expr.value.Value.MethodValue;
import io.aplomb.balancer.expr.value.Value.TextValue;
import io.aplomb.base.net.IpAddress;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** HAProxy's cast matrix: the implicit conversions between a fetch, converters and a match. */
final class Casts {

    private Casts() {}

    static boolean possible(SampleType from, SampleType to) {
        if (from == to || to == SampleType.ANY || from == SampleType.ANY) {
            return true;
        }
        return switch (from) {
            case ANY -> true;
            case BOOL -> to == SampleType.SINT || to == SampleType.STR || to == SampleType.BIN;
            case SINT -> to != SampleType.METH;
            case ADDR, IPV4, IPV6 -> to != SampleType.BOOL && to != SampleType.METH;
            case STR -> true;
            case BIN -> to == SampleType.STR || to == SampleType.METH;
            case METH -> to == SampleType.STR || to == SampleType.BIN;
        };
    }

    static @Nullable Value cast(Value value, SampleType wanted) {
        return switch (wanted) {
            case ANY -> value;
            case BOOL -> toBool(value);
            case SINT -> toInteger(value);
            case ADDR -> toAddress(value);
            case IPV4 -> toV4(value);
            case IPV6 -> toV6(value);
            case STR -> toText(value);
            case BIN -> toBinary(value);
            case METH -> toMethod(value);
        };
    }

    /**
     * Returns the signed decimal number at the start of the text, or 0 if there is none. Saturates
     * at 64 bits.
     */
    static long leadingInteger(String text) {
        int at = 0;
        boolean negative = false;
        if (!text.isEmpty() && (text.charAt(0) == '-' || text.charAt(0) == '+')) {
            negative = text.charAt(0) == '-';
            at = 1;
        }
        long value = 0;
        for (; at < text.length(); at++) {
            int digit = text.charAt(at) - '0';
            if (digit < 0 || digit > 9) {
                break;
            }
            // Accumulate negatively so that Long.MIN_VALUE fits.
            if (value < (Long.MIN_VALUE + digit) / 10) {
                return negative ? Long.MIN_VALUE : Long.MAX_VALUE;
            }
            value = value * 10 - digit;
        }
        if (negative) {
            return value;
        }
        return value == Long.MIN_VALUE ? Long.MAX_VALUE : -value;
    }

    private static @Nullable Value toBool(Value value) {
        return switch (value) {
            case BoolValue bool -> bool;
            case IntValue(long number) -> Value.of(number != 0);
            case TextValue(String text) ->
                    text.isEmpty() ? null : Value.of(leadingInteger(text) != 0);
            case IpValue _, BinaryValue _, MethodValue _ -> null;
        };
    }

    private static @Nullable Value toInteger(Value value) {
        return switch (value) {
            case BoolValue(boolean truth) -> Value.of(truth ? 1L : 0L);
            case IntValue number -> number;
            case IpValue(IpAddress address) -> address.v6() ? null : Value.of(address.low());
            case TextValue(String text) -> text.isEmpty() ? null : Value.of(leadingInteger(text));
            case BinaryValue _, MethodValue _ -> null;
        };
    }

    private static @Nullable Value toAddress(Value value) {
        return switch (value) {
            case IpValue ip -> ip;
            case IntValue(long number) -> Value.of(IpAddress.v4((int) number));
            case TextValue(String text) -> ofNullable(address(text));
            case BoolValue _, BinaryValue _, MethodValue _ -> null;
        };
    }

    /**
     * Parses an address as HAProxy does: ignores text after an IPv4 address and rejects brackets
     * around an IPv6 address.
     */
    private static @Nullable IpAddress address(String text) {
        int end = 0;
        while (end < text.length() && "0123456789.".indexOf(text.charAt(end)) >= 0) {
            end++;
        }
        IpAddress v4 = IpAddress.parse(text.substring(0, end));
        return v4 != null || text.startsWith("[") ? v4 : IpAddress.parse(text);
    }

    private static @Nullable Value toV4(Value value) {
        return toAddress(value) instanceof IpValue(IpAddress address)
                ? ofNullable(address.toV4())
                : null;
    }

    private static @Nullable Value toV6(Value value) {
        return toAddress(value) instanceof IpValue(IpAddress address)
                ? Value.of(address.toV6())
                : null;
    }

    private static @Nullable Value toText(Value value) {
        return switch (value) {
            case TextValue text -> text;
            case BoolValue(boolean truth) -> Value.of(truth ? "1" : "0");
            case IntValue(long number) -> Value.of(Long.toString(number));
            case IpValue(IpAddress address) -> Value.of(address.toString());
            case BinaryValue(byte[] bytes) -> Value.of(untilNul(bytes));
            case MethodValue(String method) -> Value.of(method);
        };
    }

    /** Converts bytes to text up to the first NUL, like a C string. */
    private static String untilNul(byte[] bytes) {
        int length = 0;
        while (length < bytes.length && bytes[length] != 0) {
            length++;
        }
        return ByteStrings.text(bytes, 0, length);
    }

    private static Value toBinary(Value value) {
        return switch (value) {
            case BinaryValue binary -> binary;
            case TextValue(String text) -> Value.of(ByteStrings.of(text));
            case IntValue(long number) -> Value.of(bigEndian(number));
            case IpValue(IpAddress address) -> Value.of(address.toBytes());
            case MethodValue(String method) -> Value.of(ByteStrings.of(method));
            case BoolValue(boolean truth) -> Value.of(bigEndian(truth ? 1 : 0));
        };
    }

    private static @Nullable Value toMethod(Value value) {
        return switch (value) {
            case MethodValue method -> method;
            case TextValue(String text) -> new MethodValue(text.toUpperCase(Locale.ROOT));
            case BinaryValue(byte[] bytes) ->
                    new MethodValue(ByteStrings.text(bytes).toUpperCase(Locale.ROOT));
            case BoolValue _, IntValue _, IpValue _ -> null;
        };
    }

    private static @Nullable Value ofNullable(@Nullable IpAddress address) {
        return address == null ? null : Value.of(address);
    }

    private static byte[] bigEndian(long number) {
        byte[] bytes = new byte[8];
        for (int i = 0; i < 8; i++) {
            bytes[i] = (byte) (number >>> (56 - 8 * i));
        }
        return bytes;
    }
}
