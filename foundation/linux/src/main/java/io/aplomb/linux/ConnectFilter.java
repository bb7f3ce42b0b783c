package io.aplomb.linux;

import static io.aplomb.linux.GroupPrograms.EXIT;
import static io.aplomb.linux.GroupPrograms.LOAD_WORD;
import static io.aplomb.linux.GroupPrograms.MOVE;
import static io.aplomb.linux.GroupPrograms.instruction;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.base.net.OutgoingRule;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

/**
 * An eBPF program that decides the destinations of a control group's TCP connections and UDP
 * datagrams. It compares an IPv4 address in its mapped form, which an IPv6 socket can also use.
 */
final class ConnectFilter {
    // Constants of linux/bpf.h: the type, and the hooks for connect(2) and sendmsg(2).
    private static final int PROG_TYPE_CGROUP_SOCK_ADDR = 18;
    private static final List<Integer> IPV4_HOOKS = List.of(10, 14);
    private static final List<Integer> IPV6_HOOKS = List.of(11, 15);

    // Offsets in struct bpf_sock_addr, whose fields are in network byte order.
    private static final int IPV4_OFFSET = 4;
    private static final int IPV6_OFFSET = 8;
    private static final int PORT_OFFSET = 24;

    // Opcodes for 32 bits.
    private static final int COPY = 0xbc;
    private static final int AND = 0x54;
    private static final int JUMP_UNLESS_EQUAL = 0x56;

    /** The words of an IPv6 address. The destination has these, and then its port. */
    private static final int WORDS = 4;

    /** The first of the registers that hold the destination. */
    private static final int DESTINATION = 2;

    private static final int SCRATCH = 7;
    private static final int MAPPED_PREFIX_BITS = 96;

    /** The instructions that compare one word. */
    private static final int COMPARISON = 3;

    private ConnectFilter() {}

    /** Implements {@link ControlGroup#limitDestinations}. */
    static void attach(Path group, List<OutgoingRule> rules) throws SystemCallException {
        for (int hook : IPV4_HOOKS) {
            GroupPrograms.attach(group, PROG_TYPE_CGROUP_SOCK_ADDR, hook, program(false, rules));
        }
        for (int hook : IPV6_HOOKS) {
            GroupPrograms.attach(group, PROG_TYPE_CGROUP_SOCK_ADDR, hook, program(true, rules));
        }
    }

    /** Register 1 points to the destination, and the result in register 0 is 1 to permit it. */
    private static long[] program(boolean v6, List<OutgoingRule> rules) {
        LongStream.Builder code = LongStream.builder();
        int[] mapped = words(IpAddress.v4(0), 0);
        for (int word = 0; word < WORDS; word++) {
            code.add(
                    v6 || word == WORDS - 1
                            ? instruction(
                                    LOAD_WORD,
                                    DESTINATION + word,
                                    1,
                                    v6 ? IPV6_OFFSET + Integer.BYTES * word : IPV4_OFFSET,
                                    0)
                            : instruction(MOVE, DESTINATION + word, 0, 0, mapped[word]));
        }
        code.add(instruction(LOAD_WORD, DESTINATION + WORDS, 1, PORT_OFFSET, 0));
        rules.forEach(rule -> add(code, rule));
        return code.add(instruction(MOVE, 0, 0, 0, 0))
                .add(instruction(EXIT, 0, 0, 0, 0))
                .build()
                .toArray();
    }

    private static void add(LongStream.Builder code, OutgoingRule rule) {
        IpAddress none = IpAddress.v6(0, 0);
        switch (rule) {
            case OutgoingRule.Network(IpNetwork network) -> {
                int bits = network.prefixBits() + (network.address().v6() ? 0 : MAPPED_PREFIX_BITS);
                add(
                        code,
                        words(IpAddress.v6(-1, -1).masked(bits), 0),
                        words(network.address(), 0),
                        true);
            }
            case OutgoingRule.Port(int port, boolean allowed) ->
                    add(code, words(none, -1), words(none, port), allowed);
        }
    }

    /** Adds the instructions that end the program if the masked destination has some values. */
    private static void add(LongStream.Builder code, int[] masks, int[] values, boolean allowed) {
        for (int word = 0; word <= WORDS; word++) {
            code.add(instruction(COPY, SCRATCH, DESTINATION + word, 0, 0))
                    .add(instruction(AND, SCRATCH, 0, 0, masks[word]))
                    .add(
                            instruction(
                                    JUMP_UNLESS_EQUAL,
                                    SCRATCH,
                                    0,
                                    (long) COMPARISON * (WORDS - word) + 2,
                                    values[word]));
        }
        code.add(instruction(MOVE, 0, 0, 0, allowed ? 1 : 0)).add(instruction(EXIT, 0, 0, 0, 0));
    }

    /** Returns a destination as the registers hold it. */
    private static int[] words(IpAddress address, int port) {
        int[] words = new int[WORDS + 1];
        ByteBuffer.allocate(words.length * Integer.BYTES)
                .put(address.toV6().toBytes())
                .putShort((short) port)
                .rewind()
                .order(ByteOrder.LITTLE_ENDIAN)
                .asIntBuffer()
                .get(words);
        return words;
    }
}
