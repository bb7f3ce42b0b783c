package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.aplomb.base.net.IpAddress;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Lookup of the original destination of connections that netfilter has redirected. */
public final class Redirections {

    private static final int SOL_IP = 0;
    private static final int SOL_IPV6 = 41;
    private static final int SO_ORIGINAL_DST = 80;
    private static final int PORT_AT = 2;

    private static final MethodHandle GETSOCKOPT =
            Libc.intFunction("getsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);

    /** Address and port to which the client connected. */
    public record Destination(IpAddress address, int port) {}

    private Redirections() {}

    /**
     * Returns the destination of an accepted connection before any REDIRECT or DNAT.
     *
     * @return null if connections are not tracked, which is too common to warrant an exception
     */
    public static @Nullable Destination original(int fd, boolean v6) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = Libc.callState(arena);
            MemorySegment value = arena.allocate(SocketAddresses.STORAGE_BYTES, Long.BYTES);
            MemorySegment length = arena.allocateFrom(JAVA_INT, SocketAddresses.STORAGE_BYTES);
            int level = v6 ? SOL_IPV6 : SOL_IP;
            if ((int) GETSOCKOPT.invokeExact(state, fd, level, SO_ORIGINAL_DST, value, length)
                    < 0) {
                return null;
            }
            byte[] address = value.toArray(JAVA_BYTE);
            return new Destination(
                    SocketAddresses.ipOf(address), ByteBuffer.wrap(address).getChar(PORT_AT));
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }
}
