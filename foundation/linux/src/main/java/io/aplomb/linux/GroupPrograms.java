package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/**
 * The loader of eBPF programs for the sockets of a control group (bpf(2), RFC 9669). It supports
 * x86-64 and the little-endian architectures with the kernel's generic system call table.
 */
final class GroupPrograms {
    private static final long SYS_BPF = "amd64".equals(System.getProperty("os.arch")) ? 321 : 280;
    private static final MethodHandle SYSCALL =
            Libc.variadicIntFunction("syscall", 1, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    // Constants of linux/bpf.h.
    private static final int PROG_LOAD = 5;
    private static final int PROG_ATTACH = 8;
    private static final int ALLOW_MULTI = 2;
    private static final int ATTRIBUTES_BYTES = 72;

    // Opcodes.
    static final int LOAD_WORD = 0x61;
    static final int MOVE = 0xb7;
    static final int EXIT = 0x95;

    private GroupPrograms() {}

    /** Attaches a program to one of a group's hooks, after any other. The group keeps it loaded. */
    static void attach(Path group, int type, int hook, long[] code) throws SystemCallException {
        int directory = Descriptors.openRead(group.toString());
        try (Arena arena = Arena.ofConfined()) {
            int program = load(arena, type, hook, code);
            try {
                call(
                        PROG_ATTACH,
                        arena.allocateFrom(JAVA_INT, directory, program, hook, ALLOW_MULTI));
            } finally {
                Descriptors.close(program);
            }
        } finally {
            Descriptors.close(directory);
        }
    }

    static long instruction(int opcode, int target, int source, long offset, long value) {
        return opcode | target << 8 | source << 12 | (offset & 0xffff) << 16 | value << 32;
    }

    private static int load(Arena arena, int type, int hook, long[] code)
            throws SystemCallException {
        MemorySegment attributes = arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
        attributes.set(JAVA_INT, 0, type);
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
