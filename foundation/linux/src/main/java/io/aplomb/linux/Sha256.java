package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.security.MessageDigest;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * SHA-256 from the system's OpenSSL 3. The JDK's own is fast only with the optimizing compiler.
 * Unlike the EVP interface, that of SHA256_Init(3ssl) leaves the state to the caller, so an
 * instance has nothing to free. Not thread-safe.
 */
public final class Sha256 extends MessageDigest {
    private static final int DIGEST_BYTES = 32;

    /** A SHA256_CTX has 112 bytes. */
    private static final int STATE_LONGS = 16;

    /** The garbage collector waits for each call, which takes 0.2 ms with this much. */
    private static final int MAX_CALL_BYTES = 64 << 10;

    private static final Optional<Library> LIBRARY = load();

    private final Library library;
    private final MemorySegment state = MemorySegment.ofArray(new long[STATE_LONGS]);

    private record Library(MethodHandle init, MethodHandle update, MethodHandle finish) {}

    private Sha256(Library library) {
        super("SHA-256");
        this.library = library;
        engineReset();
    }

    /** Returns a new instance, or nothing on a system that lacks the library. */
    public static Optional<MessageDigest> create() {
        return LIBRARY.map(Sha256::new);
    }

    private static Optional<Library> load() {
        try {
            SymbolLookup symbols = SymbolLookup.libraryLookup("libcrypto.so.3", Arena.global());
            return Optional.of(
                    new Library(
                            link(symbols, "SHA256_Init", ADDRESS),
                            link(symbols, "SHA256_Update", ADDRESS, ADDRESS, JAVA_LONG),
                            link(symbols, "SHA256_Final", ADDRESS, ADDRESS)));
        } catch (IllegalArgumentException | NoSuchElementException _) {
            return Optional.empty();
        }
    }

    private static MethodHandle link(SymbolLookup symbols, String name, MemoryLayout... arguments) {
        return Linker.nativeLinker()
                .downcallHandle(
                        symbols.findOrThrow(name),
                        FunctionDescriptor.of(JAVA_INT, arguments),
                        Linker.Option.critical(true));
    }

    @Override
    protected void engineReset() {
        try {
            int _ = (int) library.init().invokeExact(state);
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    @Override
    protected void engineUpdate(byte single) {
        engineUpdate(new byte[] {single}, 0, 1);
    }

    @Override
    protected void engineUpdate(byte[] bytes, int from, int length) {
        MemorySegment all = MemorySegment.ofArray(bytes).asSlice(from, length);
        try {
            for (long done = 0; done < length; done += MAX_CALL_BYTES) {
                long size = Math.min(MAX_CALL_BYTES, length - done);
                int _ = (int) library.update().invokeExact(state, all.asSlice(done), size);
            }
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    @Override
    protected byte[] engineDigest() {
        byte[] digest = new byte[DIGEST_BYTES];
        try {
            int _ = (int) library.finish().invokeExact(MemorySegment.ofArray(digest), state);
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
        engineReset();
        return digest;
    }
}
