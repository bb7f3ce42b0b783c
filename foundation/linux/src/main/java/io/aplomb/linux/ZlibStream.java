package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.aplomb.base.Check;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Raw deflate (RFC 1951) compressor based on the system's zlib. Unlike the JDK's deflater, its
 * memory use is configurable. Confined to the thread that created it.
 */
public final class ZlibStream implements AutoCloseable {

    // Layout of z_stream (zlib.h) on 64-bit Linux.
    private static final int STREAM_BYTES = 112;
    private static final int NEXT_IN = 0;
    private static final int AVAIL_IN = 8;
    private static final int NEXT_OUT = 24;
    private static final int AVAIL_OUT = 32;

    private static final int Z_NO_FLUSH = 0;
    private static final int Z_SYNC_FLUSH = 2;
    private static final int Z_FINISH = 4;
    private static final int Z_DEFLATED = 8;
    private static final int Z_DEFAULT_STRATEGY = 0;
    private static final int Z_STREAM_ERROR = -2;
    private static final int BUFFER_BYTES = 2_048;

    private record Functions(MethodHandle init, MethodHandle deflate, MethodHandle end) {}

    private static final @Nullable Functions LIBRARY = load();

    private final Functions functions = Check.present(LIBRARY, "zlib");
    private final Arena arena = Arena.ofConfined();
    private final MemorySegment stream = arena.allocate(STREAM_BYTES, Long.BYTES);
    private final MemorySegment input = arena.allocate(BUFFER_BYTES);
    private final MemorySegment output = arena.allocate(BUFFER_BYTES);

    /**
     * Creates a stream with the parameters of {@code deflateInit2}. Requires {@link #isAvailable}.
     */
    public ZlibStream(int level, int windowBits, int memoryLevel) {
        int result =
                call(
                        functions.init(),
                        stream,
                        level,
                        Z_DEFLATED,
                        -windowBits,
                        memoryLevel,
                        Z_DEFAULT_STRATEGY,
                        arena.allocateFrom("1"),
                        STREAM_BYTES);
        if (result != 0) {
            arena.close();
            throw new IllegalStateException("deflateInit2: " + result);
        }
    }

    public static boolean isAvailable() {
        return LIBRARY != null;
    }

    /**
     * Compresses the remaining data. Buffers passed to the consumer are valid only during its call.
     */
    public void write(ByteBuffer data, Consumer<ByteBuffer> out) {
        MemorySegment source = MemorySegment.ofBuffer(data);
        for (long at = 0; at < source.byteSize(); at += BUFFER_BYTES) {
            int count = (int) Math.min(BUFFER_BYTES, source.byteSize() - at);
            MemorySegment.copy(source, at, input, 0, count);
            deflate(count, Z_NO_FLUSH, out);
        }
    }

    /** Emits all pending output. */
    public void flush(Consumer<ByteBuffer> out) {
        deflate(0, Z_SYNC_FLUSH, out);
    }

    /** Emits the pending output and ends the stream. */
    public void finish(Consumer<ByteBuffer> out) {
        deflate(0, Z_FINISH, out);
    }

    @Override
    public void close() {
        call(functions.end(), stream);
        arena.close();
    }

    private void deflate(int count, int flush, Consumer<ByteBuffer> out) {
        stream.set(ADDRESS, NEXT_IN, input);
        stream.set(JAVA_INT, AVAIL_IN, count);
        int room;
        do {
            stream.set(ADDRESS, NEXT_OUT, output);
            stream.set(JAVA_INT, AVAIL_OUT, BUFFER_BYTES);
            Check.state(
                    call(functions.deflate(), stream, flush) != Z_STREAM_ERROR,
                    "zlib stream state is inconsistent");
            room = stream.get(JAVA_INT, AVAIL_OUT);
            out.accept(output.asSlice(0, BUFFER_BYTES - room).asByteBuffer());
        } while (room == 0);
    }

    private static int call(MethodHandle function, Object... arguments) {
        try {
            return (int) function.invokeWithArguments(arguments);
        } catch (Throwable impossible) {
            throw new IllegalStateException("zlib call failed", impossible);
        }
    }

    private static @Nullable Functions load() {
        try {
            SymbolLookup zlib = SymbolLookup.libraryLookup("libz.so.1", Arena.global());
            return new Functions(
                    bind(
                            zlib,
                            "deflateInit2_",
                            ADDRESS,
                            JAVA_INT,
                            JAVA_INT,
                            JAVA_INT,
                            JAVA_INT,
                            JAVA_INT,
                            ADDRESS,
                            JAVA_INT),
                    bind(zlib, "deflate", ADDRESS, JAVA_INT),
                    bind(zlib, "deflateEnd", ADDRESS));
        } catch (IllegalArgumentException notInstalled) {
            return null;
        }
    }

    private static MethodHandle bind(SymbolLookup zlib, String name, MemoryLayout... arguments) {
        return Linker.nativeLinker()
                .downcallHandle(zlib.findOrThrow(name), FunctionDescriptor.of(JAVA_INT, arguments));
    }
}
