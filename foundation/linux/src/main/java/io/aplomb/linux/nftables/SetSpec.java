package io.aplomb.linux.nftables;

import io.aplomb.base.Check;
import org.jspecify.annotations.Nullable;

/**
 * Definition of an nftables set or map.
 *
 * @param key the key type
 * @param value the value type of a map, or null for a set
 * @param interval whether the elements are starts and ends of ranges
 * @param dynamic whether rules add elements from the packet path; requires {@code sizeLimit}
 * @param timeoutMs default lifetime of an element, or 0 for no timeouts; if set, a rule may
 *     override it
 * @param sizeLimit maximum number of elements, or 0 for no limit
 */
public record SetSpec(
        String name,
        Type key,
        @Nullable Type value,
        boolean interval,
        boolean dynamic,
        long timeoutMs,
        int sizeLimit) {

    public SetSpec {
        Check.argument(!dynamic || sizeLimit > 0, "a dynamic set requires a size limit");
    }

    /** Returns a set with default options. */
    public static SetSpec of(String name, Type key) {
        return new SetSpec(name, key, null, false, false, 0, 0);
    }

    /** Returns a map with default options. */
    public static SetSpec map(String name, Type key, Type value) {
        return new SetSpec(name, key, value, false, false, 0, 0);
    }

    /**
     * Data type of a key or value. The kernel uses only the length; nft(8) uses the type number for
     * printing.
     *
     * @param number nft's type number; in a concatenation each part takes six bits
     * @param bytes the length; in a concatenation each part is padded to a multiple of four
     */
    public record Type(int number, int bytes) {

        /** Value type of a verdict map. */
        public static final Type VERDICT = new Type(0xffff_ff00, 0);

        public static final Type INTEGER = new Type(4, 4);
        public static final Type IPV4 = new Type(7, 4);
        public static final Type IPV6 = new Type(8, 16);
        public static final Type PROTOCOL = new Type(12, 1);
        public static final Type PORT = new Type(13, 2);
        public static final Type MARK = new Type(19, 4);

        /** Interface index in host byte order. */
        public static final Type INTERFACE_INDEX = new Type(20, 4);

        private static final int PART_BITS = 6;
        private static final int WORD = 4;

        /** Returns the concatenation of types, each padded to a multiple of four bytes. */
        public static Type concatenation(Type... parts) {
            int number = 0;
            int bytes = 0;
            for (Type part : parts) {
                number = number << PART_BITS | part.number;
                bytes += (part.bytes + WORD - 1) / WORD * WORD;
            }
            return new Type(number, bytes);
        }
    }
}
