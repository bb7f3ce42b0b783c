package io.aplomb.linux;

import static io.aplomb.linux.GroupPrograms.EXIT;
import static io.aplomb.linux.GroupPrograms.LOAD_WORD;
import static io.aplomb.linux.GroupPrograms.MOVE;
import static io.aplomb.linux.GroupPrograms.instruction;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

/** An eBPF program that refuses some ports to the sockets of a control group. */
final class BindFilter {
    // Constants of linux/bpf.h.
    private static final int PROG_TYPE_CGROUP_SOCK = 9;
    private static final int CGROUP_INET4_POST_BIND = 12;
    private static final int CGROUP_INET6_POST_BIND = 13;

    /** The offset of {@code src_port} in {@code struct bpf_sock}. */
    private static final int PORT_OFFSET = 44;

    private static final int JUMP_IF_EQUAL = 0x15;

    private BindFilter() {}

    /** Implements {@link ControlGroup#denyPorts}. */
    static void attach(Path group, List<Integer> ports) throws SystemCallException {
        // Unlike the hooks before a bind, these also see the subflows of Multipath TCP.
        for (int hook : List.of(CGROUP_INET4_POST_BIND, CGROUP_INET6_POST_BIND)) {
            GroupPrograms.attach(group, PROG_TYPE_CGROUP_SOCK, hook, instructions(ports));
        }
    }

    /** Register 1 points to the socket, and the result in register 0 is 1 to permit the bind. */
    private static long[] instructions(List<Integer> ports) {
        LongStream.Builder code = LongStream.builder();
        code.add(instruction(LOAD_WORD, 2, 1, PORT_OFFSET, 0)).add(instruction(MOVE, 0, 0, 0, 0));
        for (int i = 0; i < ports.size(); i++) {
            code.add(instruction(JUMP_IF_EQUAL, 2, 0, ports.size() - i, ports.get(i)));
        }
        code.add(instruction(MOVE, 0, 0, 0, 1)).add(instruction(EXIT, 0, 0, 0, 0));
        return code.build().toArray();
    }
}
