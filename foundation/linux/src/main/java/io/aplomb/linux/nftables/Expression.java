package io.aplomb.linux.nftables;

import io.aplomb.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * One step of an nftables rule. Expressions run in order; a failed comparison or lookup ends the
 * rule, and evaluation continues with the next rule. {@code nft --debug=netlink} prints the
 * expressions of any rule.
 */
public sealed interface Expression {

    /** Loads bytes from the packet. */
    record Payload(Base base, int offset, int bytes, Register to) implements Expression {}

    /** Header to which an offset is relative. */
    enum Base {
        LINK,
        NETWORK,
        TRANSPORT
    }

    /** Loads packet metadata in host byte order. */
    record Meta(MetaKey key, Register to) implements Expression {}

    /** Metadata keys of {@code enum nft_meta_keys}. */
    enum MetaKey {
        MARK(3),
        INPUT_INTERFACE(4),
        OUTPUT_INTERFACE(5),
        INPUT_INTERFACE_NAME(6),
        NETWORK_PROTOCOL(15),
        TRANSPORT_PROTOCOL(16);

        private final int number;

        MetaKey(int number) {
            this.number = number;
        }

        int number() {
            return number;
        }
    }

    /** Loads connection tracking data. */
    record Conntrack(ConntrackKey key, Register to) implements Expression {}

    /**
     * Keys of {@code enum nft_ct_keys}. {@code STATE} is a bit mask: 2 established, 4 related, 8
     * new.
     */
    enum ConntrackKey {
        STATE,
        DIRECTION,
        STATUS,
        MARK;

        int number() {
            return ordinal();
        }
    }

    /**
     * Loads the routing table's address type for the destination, in host byte order ({@code fib
     * daddr . mark type}). {@link #LOCAL} denotes an address of this machine.
     */
    record DestinationType(Register to) implements Expression {

        /** RTN_LOCAL. */
        public static final int LOCAL = 2;
    }

    /** Compares bytes lexicographically and ends the rule if the comparison is false. */
    record Compare(Register register, Relation relation, Bytes with) implements Expression {}

    /** {@code enum nft_cmp_ops}. */
    enum Relation {
        EQUAL,
        NOT_EQUAL,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST;

        int number() {
            return ordinal();
        }
    }

    /** Applies a bitwise AND mask. */
    record Mask(Register from, Register to, Bytes mask) implements Expression {}

    /** Loads a constant. */
    record Immediate(Register to, Bytes bytes) implements Expression {}

    /** Issues a verdict for the packet. */
    record Decide(Verdict verdict) implements Expression {}

    /**
     * Looks up an element and ends the rule if it is absent or, when inverted, present.
     *
     * @param to destination of a map's value; null for sets and verdict maps
     * @param verdicts whether the set is a verdict map, whose verdict is then issued
     */
    record Lookup(
            String set, Register key, @Nullable Register to, boolean verdicts, boolean inverted)
            implements Expression {

        /** Returns a lookup that ends the rule unless the set contains the key. */
        public static Lookup in(String set, Register key) {
            return new Lookup(set, key, null, false, false);
        }

        /** Returns a lookup that loads a value from a map. */
        public static Lookup map(String map, Register key, Register to) {
            return new Lookup(map, key, to, false, false);
        }

        /** Returns a lookup that issues the verdict from a verdict map. */
        public static Lookup decide(String map, Register key) {
            return new Lookup(map, key, null, true, false);
        }
    }

    /**
     * Modifies a dynamic set.
     *
     * @param value the value for a map, or null for a set
     * @param timeoutMs the element's timeout, or 0 for the set's default
     */
    record DynamicSet(
            DynamicSetOperation kind,
            String set,
            Register key,
            @Nullable Register value,
            long timeoutMs)
            implements Expression {}

    /**
     * Operations of {@code enum nft_dynset_ops}. {@code UPDATE} adds an element, or only renews it
     * if it exists.
     */
    enum DynamicSetOperation {
        ADD,
        UPDATE,
        DELETE;

        int number() {
            return ordinal();
        }
    }

    /** Generates a sequential or random number below the modulus, in host byte order. */
    record Number(Numbering numbering, int modulus, Register to) implements Expression {}

    /** {@code enum nft_ng_types}. */
    enum Numbering {
        INCREMENTAL,
        RANDOM;

        int number() {
            return ordinal();
        }
    }

    /** Computes the Jenkins hash of some bytes modulo a number, in host byte order. */
    record Hash(Register from, int bytes, int modulus, int seed, Register to)
            implements Expression {}

    /** Converts a 32-bit number from host to network byte order. */
    record ToNetworkOrder(Register from, Register to) implements Expression {}

    /**
     * Applies destination NAT to the connection and ends the chain.
     *
     * @param port null to keep the port
     */
    record DestinationNat(Family family, Register address, @Nullable Register port)
            implements Expression {}

    /** Rewrites the connection's source to this machine's address and ends the chain. */
    record Masquerade() implements Expression {}

    /** Counts packets and bytes. */
    record Counter() implements Expression {}

    /** Rejects the packet with "port unreachable" and ends the chain. */
    record RejectPort(Family family) implements Expression {}

    /** Answers a TCP segment with a reset and ends the chain. */
    record Reset() implements Expression {}
}
