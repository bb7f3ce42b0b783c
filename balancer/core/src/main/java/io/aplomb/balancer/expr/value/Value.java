package io.aplomb.balancer.expr.value;

import io.aplomb.base.net.IpAddress;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * One sample. Text is a byte string: every char is below 256 (ISO-8859-1), because wire data has no
 * declared encoding. Immutable.
 */
public sealed interface Value {

    /** Returns the type, which is never ANY or ADDR. */
    SampleType type();

    /** Casts this value by HAProxy's rules. Returns null if the cast fails. */
    default @Nullable Value castTo(SampleType wanted) {
        return Casts.cast(this, wanted);
    }

    /** Casts this value to text. Returns null if the cast fails. */
    default @Nullable String asText() {
        return castTo(SampleType.STR) instanceof TextValue(String text) ? text : null;
    }

    /** Casts this value to an integer. Returns null if the cast fails. */
    default @Nullable Long asInteger() {
        return switch (castTo(SampleType.SINT)) {
            case IntValue(long number) -> number;
            case BoolValue(boolean flag) -> flag ? 1L : 0L;
            case null, default -> null;
        };
    }

    /** Returns one of the two shared boolean values. */
    static BoolValue of(boolean flag) {
        return flag ? BoolValue.TRUE : BoolValue.FALSE;
    }

    /** Returns an integer value. */
    static IntValue of(long number) {
        return new IntValue(number);
    }

    /** Returns a text value. */
    static TextValue of(String text) {
        return new TextValue(text);
    }

    /** Returns an address value. */
    static IpValue of(IpAddress address) {
        return new IpValue(address);
    }

    /** Returns a binary value. The caller must not modify the array afterwards. */
    static BinaryValue of(byte[] bytes) {
        return new BinaryValue(bytes);
    }

    /** Returns a text value, or null if the text is null. */
    static @Nullable Value ofNullable(@Nullable String text) {
        return text == null ? null : new TextValue(text);
    }

    /** A boolean. */
    record BoolValue(boolean flag) implements Value {
        public static final BoolValue TRUE = new BoolValue(true);
        public static final BoolValue FALSE = new BoolValue(false);

        @Override
        public SampleType type() {
            return SampleType.BOOL;
        }
    }

    /** A signed 64-bit integer. */
    record IntValue(long number) implements Value {
        @Override
        public SampleType type() {
            return SampleType.SINT;
        }
    }

    /** An address of either family. */
    record IpValue(IpAddress address) implements Value {
        @Override
        public SampleType type() {
            return address.v6() ? SampleType.IPV6 : SampleType.IPV4;
        }
    }

    /** Text, with one char per byte. */
    record TextValue(String text) implements Value {
        @Override
        public SampleType type() {
            return SampleType.STR;
        }
    }

    /** Binary data, compared by content. The array is not copied and must not be modified. */
    @SuppressWarnings(
            // equality is defined below; a copy would add cost to every request
            "ArrayRecordComponent")
    record BinaryValue(byte[] bytes) implements Value {
        @Override
        public SampleType type() {
            return SampleType.BIN;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof BinaryValue(byte[] otherBytes)
                    && Arrays.equals(bytes, otherBytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return "BinaryValue[" + HexFormat.of().formatHex(bytes) + "]";
        }
    }

    /** An HTTP method, as written in the request. */
    record MethodValue(String method) implements Value {
        @Override
        public SampleType type() {
            return SampleType.METH;
        }
    }
}
