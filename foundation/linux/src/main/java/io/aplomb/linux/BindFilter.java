package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

/**
 * An eBPF program that refuses some ports to the sockets of a control group (bpf(2), RFC 9669). It
 * supports x86-64 and the little-endian architectures with the kernel's generic system call table.
 */
final class BindFilter {
    private static final long SYS_BPF = "amd64".equals(System.getProperty("os.arch")) ? 321 : 280;
    private static final MethodHandle SYSCALL =
            Libc.variadicIntFunction("syscall", 1, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    // Constants of linux/bpf.h.
    private static final int PROG_LOAD = 5;
    private static final int PROG_ATTACH = 8;
    private static final int PROG_TYPE_CGROUP_SOCK = 9;
    private static final int CGROUP_INET4_POST_BIND = 12;
    private static final int CGROUP_INET6_POST_BIND = 13;
    private static final int ATTRIBUTES_BYTES = 72;

    /** The offset of {@code src_port} in {@code struct bpf_sock}. */
    private static final int PORT_OFFSET = 44;

    // Opcodes.
    private static final int LOAD_WORD = 0x61;
    private static final int MOVE = 0xb7;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int EXIT = 0x95;

    private BindFilter() {}

    /** Implements {@link ControlGroup#denyPorts}. The group keeps the programs loaded. */
    static void attach(Path group, List<Integer> ports) throws SystemCallException {
        int directory = Descriptors.openRead(group.toString());
        try (Arena arena = Arena.ofConfined()) {
            // Unlike the hooks before a bind, these also see the subflows of Multipath TCP.
            for (int hook : List.of(CGROUP_INET4_POST_BIND, CGROUP_INET6_POST_BIND)) {
                int program = load(arena, instructions(ports), hook);
                try {
                    call(PROG_ATTACH, arena.allocateFrom(JAVA_INT, directory, program, hook));
                } finally {
                    Descriptors.close(program);
                }
            }
        } finally {
            Descriptors.close(directory);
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

    private static long instruction(int opcode, int target, int source, long offset, long value) {
        return opcode | target << 8 | source << 12 | offset << 16 | value << 32;
    }

    private static int load(Arena arena, long[] code, int hook) throws SystemCallException {
        MemorySegment attributes = arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
        attributes.set(JAVA_INT, 0, PROG_TYPE_CGROUP_SOCK);
        attributes.set(JAVA_INT, 4, code.length);
        attributes.set(JAVA_LONG, 8, arena.allocateFrom(JAVA_LONG, code).address());
        attributes.set(JAVA_LONG, 16, arena.allocateFrom("").address()); // license
        attributes.set(JAVA_INT, 68, hook); // expected_attach_type
        return call(PROG_LOAD, attributes);
    }

    private static int call(long command, MemorySegment attributes) throws SystemCallException {
        return Libc.call(
                "bpf",
                (_, state) ->
                        (int)
                                SYSCALL.invokeExact(
                                        state,
                                        SYS_BPF,
                                        command,
                                        attributes.address(),
                                        attributes.byteSize()));
    }
}
