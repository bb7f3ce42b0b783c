package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * Classic BPF program that the kernel runs to filter a socket's incoming packets (Linux
 * Documentation/networking/filter.rst).
 *
 * @param instructions the instructions in order; a jump offset is the number of instructions to
 *     skip
 */
public record BpfProgram(List<Instruction> instructions) {

    static final int SOL_SOCKET = 1;
    static final int SO_ATTACH_FILTER = 26;

    private static final int INSTRUCTION_BYTES = 8;
    private static final int HEADER_BYTES = 16;

    private static final int LOAD_WORD = 0x20;
    private static final int LOAD_BYTE = 0x30;
    private static final int LOAD_HALF = 0x28;
    private static final int LOAD_BYTE_INDEXED = 0x50;
    private static final int LOAD_IPV4_HEADER_LENGTH = 0xb1;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int JUMP_IF_EQUAL_TO_INDEX = 0x1d;
    private static final int COPY_TO_INDEX = 0x07;
    private static final int RETURN = 0x06;
    private static final int WHOLE_PACKET = 0x0004_0000;

    public BpfProgram {
        instructions = List.copyOf(instructions);
    }

    /** One instruction: {@code struct sock_filter}. */
    public record Instruction(int code, int ifTrue, int ifFalse, int operand) {}

    /** Returns a filter that drops every packet. */
    public static BpfProgram dropAll() {
        return new BpfProgram(List.of(new Instruction(RETURN, 0, 0, 0)));
    }

    /**
     * Returns a filter that accepts packets whose byte at {@code offset} past the IPv4 header
     * equals {@code value}.
     */
    public static BpfProgram matchByteAfterIpv4Header(int offset, int value) {
        return new BpfProgram(
                List.of(
                        new Instruction(LOAD_IPV4_HEADER_LENGTH, 0, 0, 0),
                        new Instruction(LOAD_BYTE_INDEXED, 0, 0, offset),
                        new Instruction(JUMP_IF_EQUAL, 0, 1, value),
                        new Instruction(RETURN, 0, 0, WHOLE_PACKET),
                        new Instruction(RETURN, 0, 0, 0)));
    }

    /** Returns a filter that accepts packets whose byte at {@code offset} equals {@code value}. */
    public static BpfProgram matchByte(int offset, int value) {

        return new BpfProgram(
                List.of(
                        new Instruction(LOAD_BYTE, 0, 0, offset),
                        new Instruction(JUMP_IF_EQUAL, 0, 1, value),
                        new Instruction(RETURN, 0, 0, WHOLE_PACKET),
                        new Instruction(RETURN, 0, 0, 0)));
    }

    /**
     * Returns a filter that drops one packet type, accepts a second type only if a given byte
     * matches, and accepts all other types. Types are in network order.
     *
     * @param typeOffset offset of the 16-bit type field
     * @param droppedType the type to drop
     * @param conditionalType the type that is accepted only if the byte matches
     */
    public static BpfProgram excludeTypes(
            int typeOffset,
            int droppedType,
            int conditionalType,
            int byteOffset,
            int expectedByte) {
        return new BpfProgram(
                List.of(
                        new Instruction(LOAD_HALF, 0, 0, typeOffset),
                        new Instruction(JUMP_IF_EQUAL, 4, 0, droppedType),
                        new Instruction(JUMP_IF_EQUAL, 0, 2, conditionalType),
                        new Instruction(LOAD_BYTE, 0, 0, byteOffset),
                        new Instruction(JUMP_IF_EQUAL, 0, 1, expectedByte),
                        new Instruction(RETURN, 0, 0, WHOLE_PACKET),
                        new Instruction(RETURN, 0, 0, 0)));
    }

    /**
     * Packet type for {@link #equalPairs}.
     *
     * @param kind the 32-bit value that identifies the type, in network order
     * @param pairOffset offset of the two adjacent 32-bit values to compare
     */
    public record Pair(int kind, int pairOffset) {}

    /**
     * Returns a filter that accepts packets of the listed types whose two 32-bit values are equal,
     * and all packets of one further type.
     *
     * @param typeOffset offset of the 32-bit type field
     * @param acceptedType the type that is always accepted, in network order
     */
    public static BpfProgram equalPairs(int typeOffset, int acceptedType, List<Pair> pairs) {
        List<Instruction> instructions = new ArrayList<>();
        instructions.add(new Instruction(LOAD_WORD, 0, 0, typeOffset));
        instructions.add(new Instruction(JUMP_IF_EQUAL, 0, 1, acceptedType));
        instructions.add(new Instruction(RETURN, 0, 0, WHOLE_PACKET));
        for (Pair pair : pairs) {
            instructions.add(new Instruction(JUMP_IF_EQUAL, 0, 6, pair.kind()));
            instructions.add(new Instruction(LOAD_WORD, 0, 0, pair.pairOffset()));
            instructions.add(new Instruction(COPY_TO_INDEX, 0, 0, 0));
            instructions.add(new Instruction(LOAD_WORD, 0, 0, pair.pairOffset() + Integer.BYTES));
            instructions.add(new Instruction(JUMP_IF_EQUAL_TO_INDEX, 0, 1, 0));
            instructions.add(new Instruction(RETURN, 0, 0, WHOLE_PACKET));
            instructions.add(new Instruction(RETURN, 0, 0, 0));
        }
        instructions.add(new Instruction(RETURN, 0, 0, 0));
        return new BpfProgram(instructions);
    }

    /** Encodes the program as {@code struct sock_fprog}. */
    MemorySegment encode(Arena arena) {
        MemorySegment code =
                arena.allocate((long) INSTRUCTION_BYTES * instructions.size(), INSTRUCTION_BYTES);
        for (int i = 0; i < instructions.size(); i++) {
            Instruction instruction = instructions.get(i);
            long at = (long) i * INSTRUCTION_BYTES;
            code.set(JAVA_SHORT, at, (short) instruction.code());
            code.set(JAVA_BYTE, at + 2, (byte) instruction.ifTrue());
            code.set(JAVA_BYTE, at + 3, (byte) instruction.ifFalse());
            code.set(JAVA_INT, at + 4, instruction.operand());
        }
        MemorySegment program = arena.allocate(HEADER_BYTES, 8);
        program.set(JAVA_SHORT, 0, (short) instructions.size());
        program.set(ADDRESS, 8, code);
        return program;
    }
}
