package io.aplomb.linux;

import static io.aplomb.linux.GroupPrograms.EXIT;
import static io.aplomb.linux.GroupPrograms.LOAD_WORD;
import static io.aplomb.linux.GroupPrograms.MOVE;
import static io.aplomb.linux.GroupPrograms.instruction;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Rules with which the members of a control group use TCP ports as if they had a network of their
 * own. A port that is not in {@code listen} accepts only connections from this machine. If it is
 * below 1024, the kernel also replaces it by an unused one.
 *
 * @param listen the ports that they get, by those that they bind
 * @param connect the ports that they reach, by those of 127.0.0.1 to which they connect
 */
public record PortRules(Map<Integer, Integer> listen, Map<Integer, Integer> connect) {
    // Constants of linux/bpf.h.
    private static final int PROG_TYPE_CGROUP_SOCK = 9;
    private static final int PROG_TYPE_CGROUP_SOCK_ADDR = 18;
    private static final int CGROUP_INET_SOCK_CREATE = 2;
    private static final int CGROUP_INET4_BIND = 8;
    private static final int CGROUP_INET6_BIND = 9;
    private static final int CGROUP_INET4_CONNECT = 10;
    private static final int CGROUP_INET6_CONNECT = 11;
    private static final int FUNC_SETSOCKOPT = 49;

    // Offsets in struct bpf_sock_addr, whose addresses and ports are in network order.
    private static final int IP4 = 4;
    private static final int IP6 = 8;
    private static final int PORT = 24;
    private static final int TYPE = 32;

    /** The offset of {@code protocol} in {@code struct bpf_sock}. */
    private static final int SOCKET_PROTOCOL = 12;

    private static final int IPPROTO_MPTCP = 262;
    private static final int SOCK_STREAM = 1;
    private static final int SOL_SOCKET = 1;
    private static final int SO_BINDTOIFINDEX = 62;
    private static final int LOOPBACK_INDEX = 1;
    private static final int LOOPBACK = Integer.reverseBytes(0x7f000001);
    private static final int FIRST_UNPRIVILEGED = 1024;

    // Opcodes. The jumps compare 32 bits.
    private static final int STORE_WORD = 0x63;
    private static final int COPY = 0xbf;
    private static final int ADD = 0x07;
    private static final int SWAP = 0xdc;
    private static final int SKIP_IF_EQUAL = 0x16;
    private static final int SKIP_UNLESS_EQUAL = 0x56;
    private static final int SKIP_IF_AT_LEAST = 0x36;
    private static final int CALL = 0x85;
    private static final int FRAME = 10;

    /** Implements {@link ControlGroup#apply}. */
    void attach(Path group) throws SystemCallException {
        GroupPrograms.attach(
                group, PROG_TYPE_CGROUP_SOCK, CGROUP_INET_SOCK_CREATE, refusingMultipath());
        for (int hook : List.of(CGROUP_INET4_BIND, CGROUP_INET6_BIND)) {
            GroupPrograms.attach(group, PROG_TYPE_CGROUP_SOCK_ADDR, hook, binding());
        }
        GroupPrograms.attach(
                group, PROG_TYPE_CGROUP_SOCK_ADDR, CGROUP_INET4_CONNECT, connecting(IP4, LOOPBACK));
        // Java connects to ::ffff:127.0.0.1.
        GroupPrograms.attach(
                group,
                PROG_TYPE_CGROUP_SOCK_ADDR,
                CGROUP_INET6_CONNECT,
                connecting(IP6, 0, 0, Integer.reverseBytes(0xffff), LOOPBACK));
    }

    /** The hooks before a bind miss Multipath TCP. Go tries it first, and then uses TCP. */
    private static long[] refusingMultipath() {
        LongStream.Builder code = LongStream.builder().add(instruction(MOVE, 0, 0, 0, 1));
        require(code, SOCKET_PROTOCOL, IPPROTO_MPTCP);
        return code.add(instruction(MOVE, 0, 0, 0, 0))
                .add(instruction(EXIT, 0, 0, 0, 0))
                .build()
                .toArray();
    }

    private long[] binding() {
        LongStream.Builder code = begin();
        replace(code, listen);
        // A client binds port 0 before it connects.
        code.add(instruction(SKIP_UNLESS_EQUAL, 2, 0, 1, 0)).add(instruction(EXIT, 0, 0, 0, 0));
        code.add(instruction(SWAP, 2, 0, 0, Short.SIZE))
                .add(instruction(SKIP_IF_AT_LEAST, 2, 0, 2, FIRST_UNPRIVILEGED));
        store(code, 1, PORT, 0);
        store(code, FRAME, -Integer.BYTES, LOOPBACK_INDEX);
        code.add(instruction(MOVE, 2, 0, 0, SOL_SOCKET))
                .add(instruction(MOVE, 3, 0, 0, SO_BINDTOIFINDEX));
        code.add(instruction(COPY, 4, FRAME, 0, 0)).add(instruction(ADD, 4, 0, 0, -Integer.BYTES));
        code.add(instruction(MOVE, 5, 0, 0, Integer.BYTES))
                .add(instruction(CALL, 0, 0, 0, FUNC_SETSOCKOPT));
        return code.add(instruction(MOVE, 0, 0, 0, 1))
                .add(instruction(EXIT, 0, 0, 0, 0))
                .build()
                .toArray();
    }

    private long[] connecting(int offset, int... address) {
        LongStream.Builder code = begin();
        for (int i = 0; i < address.length; i++) {
            require(code, offset + i * Integer.BYTES, address[i]);
        }
        replace(code, connect);
        return code.add(instruction(EXIT, 0, 0, 0, 0)).build().toArray();
    }

    /** Register 1 points to the request, and the result 1 in register 0 lets the call go on. */
    private static LongStream.Builder begin() {
        LongStream.Builder code = LongStream.builder().add(instruction(MOVE, 0, 0, 0, 1));
        require(code, TYPE, SOCK_STREAM);
        return code;
    }

    /** Ends the program unless a field has a value. */
    private static void require(LongStream.Builder code, int offset, int value) {
        code.add(instruction(LOAD_WORD, 2, 1, offset, 0));
        code.add(instruction(SKIP_IF_EQUAL, 2, 0, 1, value)).add(instruction(EXIT, 0, 0, 0, 0));
    }

    /** Replaces a port and ends the program, or else leaves the port in register 2. */
    private static void replace(LongStream.Builder code, Map<Integer, Integer> ports) {
        code.add(instruction(LOAD_WORD, 2, 1, PORT, 0));
        ports.forEach((from, to) -> {
            code.add(instruction(SKIP_UNLESS_EQUAL, 2, 0, 3, inNetworkOrder(from)));
            store(code, 1, PORT, inNetworkOrder(to));
            code.add(instruction(EXIT, 0, 0, 0, 0));
        });
    }

    /** Adds two instructions. */
    private static void store(LongStream.Builder code, int base, int offset, int value) {
        code.add(instruction(MOVE, 3, 0, 0, value))
                .add(instruction(STORE_WORD, base, 3, offset, 0));
    }

    private static int inNetworkOrder(int port) {
        return Character.reverseBytes((char) port);
    }
}
