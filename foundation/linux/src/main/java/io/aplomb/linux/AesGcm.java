package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.Optional;

/**
 * AES in the mode GCM, from the system's OpenSSL 3. The segments may be on the heap. See
 * EVP_EncryptInit(3ssl), "AEAD Interface". Thread-safe.
 */
public final class AesGcm {
    /** The length of a nonce. */
    public static final int NONCE_BYTES = 12;

    /** The length of the tag that follows each encrypted message. */
    public static final int TAG_BYTES = 16;

    private static final int GET_TAG = 0x10;
    private static final int SET_TAG = 0x11;

    private final MethodHandle create;
    private final MethodHandle free;
    private final MethodHandle init;
    private final MethodHandle update;
    private final MethodHandle finish;
    private final MethodHandle control;

    /** By the length of the key. */
    private final Map<Integer, MemorySegment> ciphers;

    private AesGcm(SymbolLookup library) throws Throwable {
        create = link(library, "EVP_CIPHER_CTX_new", FunctionDescriptor.of(ADDRESS));
        free = link(library, "EVP_CIPHER_CTX_free", FunctionDescriptor.ofVoid(ADDRESS));
        init =
                link(
                        library,
                        "EVP_CipherInit_ex",
                        ADDRESS,
                        ADDRESS,
                        ADDRESS,
                        ADDRESS,
                        ADDRESS,
                        JAVA_INT);
        update = link(library, "EVP_CipherUpdate", ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT);
        finish = link(library, "EVP_CipherFinal_ex", ADDRESS, ADDRESS, ADDRESS);
        control = link(library, "EVP_CIPHER_CTX_ctrl", ADDRESS, JAVA_INT, JAVA_INT, ADDRESS);
        MethodHandle fetch =
                Linker.nativeLinker()
                        .downcallHandle(
                                library.findOrThrow("EVP_CIPHER_fetch"),
                                FunctionDescriptor.of(ADDRESS, ADDRESS, ADDRESS, ADDRESS));
        ciphers = Map.of(16, fetch(fetch, "AES-128-GCM"), 32, fetch(fetch, "AES-256-GCM"));
    }

    /** Loads the library, or returns nothing on a system that lacks it. */
    public static Optional<AesGcm> load() {
        try {
            return Optional.of(
                            new AesGcm(
                                    SymbolLookup.libraryLookup("libcrypto.so.3", Arena.global())))
                    .filter(loaded -> !loaded.ciphers.containsValue(MemorySegment.NULL));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    private static MethodHandle link(SymbolLookup library, String name, MemoryLayout... arguments) {
        return link(library, name, FunctionDescriptor.of(JAVA_INT, arguments));
    }

    private static MethodHandle link(SymbolLookup library, String name, FunctionDescriptor type) {
        return Linker.nativeLinker()
                .downcallHandle(library.findOrThrow(name), type, Linker.Option.critical(true));
    }

    private static MemorySegment fetch(MethodHandle fetch, String name) throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            return (MemorySegment)
                    fetch.invokeExact(
                            MemorySegment.NULL, arena.allocateFrom(name), MemorySegment.NULL);
        }
    }

    /** Returns whether it has a cipher for keys of this length. */
    public boolean accepts(int keyBytes) {
        return ciphers.containsKey(keyBytes);
    }

    /** The key, the nonce and the associated data of one message. */
    public record Keying(byte[] key, byte[] nonce, byte[] associated) {}

    /**
     * Encrypts a message, and appends its tag.
     *
     * @param out begins where the message does, or does not overlap it
     */
    public void seal(Keying keying, MemorySegment plain, MemorySegment out) {
        long size = plain.byteSize();
        require(
                run(keying, true, plain, out.asSlice(0, size), out.asSlice(size, TAG_BYTES))
                        ? 1
                        : 0);
    }

    /** Reverses {@link #seal}. If the tag is wrong, it erases its output, and returns false. */
    public boolean open(Keying keying, MemorySegment sealed, MemorySegment out) {
        long size = sealed.byteSize() - TAG_BYTES;
        MemorySegment plain = out.asSlice(0, size);
        boolean genuine = run(keying, false, sealed.asSlice(0, size), plain, sealed.asSlice(size));
        if (!genuine) {
            plain.fill((byte) 0);
        }
        return genuine;
    }

    private boolean run(
            Keying keying,
            boolean encrypts,
            MemorySegment in,
            MemorySegment out,
            MemorySegment tag) {
        MemorySegment cipher = ciphers.get(keying.key().length);
        if (cipher == null || keying.nonce().length != NONCE_BYTES) {
            throw new IllegalArgumentException("the key or the nonce has a wrong length");
        }
        MemorySegment none = MemorySegment.NULL;
        MemorySegment count = MemorySegment.ofArray(new int[1]);
        try {
            MemorySegment context = (MemorySegment) create.invokeExact();
            require(context.equals(none) ? 0 : 1);
            try {
                MemorySegment key = MemorySegment.ofArray(keying.key());
                MemorySegment nonce = MemorySegment.ofArray(keying.nonce());
                require(
                        (int)
                                init.invokeExact(
                                        context, cipher, none, key, nonce, encrypts ? 1 : 0));
                pass(context, MemorySegment.ofArray(keying.associated()), none, count);
                pass(context, in, out, count);
                if (!encrypts) {
                    require((int) control.invokeExact(context, SET_TAG, TAG_BYTES, tag));
                }
                // GCM has no last block, so this writes nothing.
                return (int) finish.invokeExact(context, count, count) == 1
                        && (!encrypts
                                || (int) control.invokeExact(context, GET_TAG, TAG_BYTES, tag)
                                        == 1);
            } finally {
                free.invokeExact(context);
            }
        } catch (RuntimeException | Error failed) {
            throw failed;
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    /** Without an output, the input is associated data. */
    private void pass(
            MemorySegment context, MemorySegment in, MemorySegment out, MemorySegment count)
            throws Throwable {
        if (in.byteSize() > 0) {
            require(
                    (int)
                            update.invokeExact(
                                    context, out, count, in, Math.toIntExact(in.byteSize())));
        }
    }

    private static void require(int result) {
        if (result != 1) {
            throw new IllegalStateException("OpenSSL has failed to apply AES-GCM");
        }
    }
}
