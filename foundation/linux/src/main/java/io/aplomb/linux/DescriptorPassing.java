package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;

/**
 * File descriptor passing over unix sockets (unix(7), SCM_RIGHTS), using the 64-bit struct layouts.
 * Thread-safe.
 */
public final class DescriptorPassing {

    /** The kernel's SCM_MAX_FD: the maximum number of descriptors per message. */
    private static final int MAX_DESCRIPTORS = 253;

    private static final int SOL_SOCKET = 1;
    private static final int SCM_RIGHTS = 1;
    private static final int MSG_CTRUNC = 0x8;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int MSG_CMSG_CLOEXEC = 0x4000_0000;

    // Offsets in struct msghdr, and its size.
    private static final int MSG_IOV = 16;
    private static final int MSG_IOVLEN = 24;
    private static final int MSG_CONTROL = 32;
    private static final int MSG_CONTROLLEN = 40;
    private static final int MSG_FLAGS = 48;
    private static final int MSGHDR_BYTES = 56;

    // Offsets in struct cmsghdr, after its length.
    private static final int CMSG_LEVEL = 8;
    private static final int CMSG_TYPE = 12;
    private static final int CMSG_DATA = 16;

    private static final MethodHandle SENDMSG =
            Libc.longFunction("sendmsg", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle RECVMSG =
            Libc.longFunction("recvmsg", JAVA_INT, ADDRESS, JAVA_INT);

    private DescriptorPassing() {}

    /** Sends the data, which must not be empty, together with copies of the descriptors. */
    public static void send(int socket, byte[] data, List<Integer> descriptors) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment control = MemorySegment.NULL;
            if (!descriptors.isEmpty()) {
                control = control(arena, descriptors.size());
                control.set(JAVA_LONG, 0, control.byteSize());
                control.set(JAVA_INT, CMSG_LEVEL, SOL_SOCKET);
                control.set(JAVA_INT, CMSG_TYPE, SCM_RIGHTS);
                for (int i = 0; i < descriptors.size(); i++) {
                    control.asSlice(CMSG_DATA).setAtIndex(JAVA_INT, i, descriptors.get(i));
                }
            }
            MemorySegment header = header(arena, arena.allocateFrom(JAVA_BYTE, data), control);
            if (call("sendmsg", SENDMSG, socket, header, MSG_NOSIGNAL) < data.length) {
                throw new IOException("sendmsg: the other end does not read");
            }
        }
    }

    /**
     * Receives one message. An empty result means end of stream.
     *
     * @param descriptors collects the received close-on-exec descriptors, even if the call fails
     */
    public static byte[] receive(int socket, int limitBytes, List<Integer> descriptors)
            throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment data = arena.allocate(limitBytes);
            MemorySegment control = control(arena, MAX_DESCRIPTORS);
            MemorySegment header = header(arena, data, control);
            int count = call("recvmsg", RECVMSG, socket, header, MSG_CMSG_CLOEXEC);
            if (control.get(JAVA_INT, CMSG_TYPE) == SCM_RIGHTS) {
                for (long at = CMSG_DATA; at < control.get(JAVA_LONG, 0); at += Integer.BYTES) {
                    descriptors.add(control.get(JAVA_INT, at));
                }
            }
            if ((header.get(JAVA_INT, MSG_FLAGS) & MSG_CTRUNC) != 0) {
                throw new IOException("recvmsg: too many open files");
            }
            return data.asSlice(0, count).toArray(JAVA_BYTE);
        }
    }

    private static int call(
            String name, MethodHandle function, int socket, MemorySegment header, int flags)
            throws SystemCallException {
        return Libc.call(
                name,
                (_, state) -> (int) (long) function.invokeExact(state, socket, header, flags));
    }

    private static MemorySegment control(Arena arena, int descriptors) {
        return arena.allocate(CMSG_DATA + (long) descriptors * Integer.BYTES, Long.BYTES);
    }

    private static MemorySegment header(Arena arena, MemorySegment data, MemorySegment control) {
        MemorySegment header = arena.allocate(MSGHDR_BYTES, Long.BYTES);
        header.set(
                ADDRESS, MSG_IOV, arena.allocateFrom(JAVA_LONG, data.address(), data.byteSize()));
        header.set(JAVA_LONG, MSG_IOVLEN, 1);
        header.set(ADDRESS, MSG_CONTROL, control);
        header.set(JAVA_LONG, MSG_CONTROLLEN, control.byteSize());
        return header;
    }
}
