package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** Classic BPF program that the kernel runs to filter a socket's incoming packets (Linux Documentation/networking/filter.rst). @param steps the instructions in order; a jump offset is the number of instructions to skip */
public record BpfProgram(List<Step> steps) {

    static final int SOL_SOCKET = 1;
    static final int SO_ATTACH_FILTER = 26;

    private static final int STEP_BYTES = 8;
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
        steps = List.copyOf(steps);
    }

    /** One instruction: {@code struct sock_filter}. */
    public record Step(int code, int ifTrue, int ifFalse, int operand) {}

    /** Returns a filter that drops every packet. */
    public static BpfProgram nothing() {
        return new BpfProgram(List.of(new Step(RETURN, 0, 0, 0)));
    }

    /** Returns a filter that accepts packets whose byte at {@code offset} past the IPv4 header equals {@code value}. */
    public static BpfProgram octetAfterIpv4Header(int offset, int value) {
        return new BpfProgram(
                List.of(
                        new Step(LOAD_IPV4_HEADER_LENGTH, 0, 0, 0),
                        new Step(LOAD_BYTE_INDEXED, 0, 0, offset),
                        new Step(JUMP_IF_EQUAL, 0, 1, value),
                        new Step(RETURN, 0, 0, WHOLE_PACKET),
                        new Step(RETURN, 0, 0, 0)));
    }

    /** Returns a filter that accepts packets whose byte at {@code offset} equals {@code value}. */
    public static BpfProgram octet(int offset, int value) {
        return equality(LOAD_BYTE, offset, value);
    }

    /** Returns a filter that accepts packets whose big-endian 16 bits at {@code offset} equal {@code value}. */
    public static BpfProgram half(int offset, int value) {
        return equality(LOAD_HALF, offset, value);
    }

    private static BpfProgram equality(int load, int offset, int value) {
        return new BpfProgram(
                List.of(
                        new Step(load, 0, 0, offset),
                        new Step(JUMP_IF_EQUAL, 0, 1, value),
                        new Step(RETURN, 0, 0, WHOLE_PACKET),
                        new Step(RETURN, 0, 0, 0)));
    }

    /** Returns a filter that drops one packet type, accepts a second type only if a given byte matches, and accepts all other types. Types are in network order. @param kindOffset offset of the 16-bit type field @param never the type to drop @param only the type that is accepted only if the byte matches */
    public static BpfProgram butKinds(
            int kindOffset, int never, int only, int octetOffset, int octet) {
        return new BpfProgram(
                List.of(
                        new Step(LOAD_HALF, 0, 0, kindOffset),
                        new Step(JUMP_IF_EQUAL, 4, 0, never),
                        new Step(JUMP_IF_EQUAL, 0, 2, only),
                        new Step(LOAD_BYTE, 0, 0, octetOffset),
                        new Step(JUMP_IF_EQUAL, 0, 1, octet),
                        new Step(RETURN, 0, 0, WHOLE_PACKET),
                        new Step(RETURN, 0, 0, 0)));
    }

    /** Packet type for {@link #equalPairs}. @param kind the 32-bit value that identifies the type, in network order @param pairOffset offset of the two adjacent 32-bit values to compare */
    public record Pair(int kind, int pairOffset) {}

    /** Returns a filter that accepts packets of the listed types whose two 32-bit values are equal, and all packets of one further type. @param kindOffset offset of the 32-bit type field @param free the type that is always accepted, in network order */
    public static BpfProgram equalPairs(int kindOffset, int free, List<Pair> pairs) {
        List<Step> steps = new ArrayList<>();
        steps.add(new Step(LOAD_WORD, 0, 0, kindOffset));
        steps.add(new Step(JUMP_IF_EQUAL, 0, 1, free));
        steps.add(new Step(RETURN, 0, 0, WHOLE_PACKET));
        for (Pair pair : pairs) {
            steps.add(new Step(JUMP_IF_EQUAL, 0, 6, pair.kind()));
            steps.add(new Step(LOAD_WORD, 0, 0, pair.pairOffset()));
            steps.add(new Step(COPY_TO_INDEX, 0, 0, 0));
            steps.add(new Step(LOAD_WORD, 0, 0, pair.pairOffset() + Integer.BYTES));
            steps.add(new Step(JUMP_IF_EQUAL_TO_INDEX, 0, 1, 0));
            steps.add(new Step(RETURN, 0, 0, WHOLE_PACKET));
            steps.add(new Step(RETURN, 0, 0, 0));
        }
        steps.add(new Step(RETURN, 0, 0, 0));
        return new BpfProgram(steps);
    }

    /** Encodes the program as {@code struct sock_fprog}. */
    MemorySegment encode(Arena arena) {
        MemorySegment code = arena.allocate((long) STEP_BYTES * steps.size(), STEP_BYTES);
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            long at = (long) i * STEP_BYTES;
            code.set(JAVA_SHORT, at, (short) step.code());
            code.set(JAVA_BYTE, at + 2, (byte) step.ifTrue());
            code.set(JAVA_BYTE, at + 3, (byte) step.ifFalse());
            code.set(JAVA_INT, at + 4, step.operand());
        }
        MemorySegment program = arena.allocate(HEADER_BYTES, 8);
        program.set(JAVA_SHORT, 0, (short) steps.size());
        program.set(ADDRESS, 8, code);
        return program;
    }
}
