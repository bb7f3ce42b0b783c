package io.aplomb.balancer.netty;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bindings for functions of BoringSSL's {@code ssl.h} that tcnative contains but does not expose.
 * If they are not found, BoringSSL's defaults apply, so no security restriction may depend on them.
 * Thread-safe; requires tcnative to be loaded.
 */
final class BoringSsl {
    private static final Logger LOG = LoggerFactory.getLogger(BoringSsl.class);

    /** BoringSSL's default list plus ECDSA on P-521 and Ed25519 (RFC 8446 section 4.2.3). */
    private static final short[] SIGNATURE_SCHEMES = {
        0x0403, 0x0804, 0x0401, 0x0503, 0x0805, 0x0501, 0x0603, 0x0806, 0x0601, 0x0807, 0x0201
    };

    /**
     * {@code ssl_compliance_policy_cnsa_202407}, which only changes the order of the TLS 1.3 cipher
     * suites.
     */
    private static final int AES_256_FIRST = 3;

    /** RFC 5246 section 7.4.9. */
    private static final long FINISHED_BYTES = 12;

    private static final Map<Call, MemorySegment> ADDRESSES = locate();
    private static final Map<Call, MethodHandle> HANDLES = new ConcurrentHashMap<>();

    /**
     * The native functions, each of which returns 1 on success. Pointers are passed as longs, as in
     * tcnative.
     */
    private enum Call {
        VERIFY_ALGORITHMS("SSL_CTX_set_verify_algorithm_prefs", JAVA_LONG, JAVA_LONG, JAVA_LONG),
        COMPLIANCE_POLICY("SSL_CTX_set_compliance_policy", JAVA_LONG, JAVA_INT),
        TLS_UNIQUE("SSL_get_tls_unique", JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

        private final String symbol;
        private final FunctionDescriptor type;

        Call(String symbol, MemoryLayout... parameters) {
            this.symbol = symbol;
            this.type = FunctionDescriptor.of(JAVA_INT, parameters);
        }
    }

    private BoringSsl() {}

    /** Makes an {@code SSL_CTX} accept the same peer key types as OpenSSL. */
    static void acceptAllKeyTypes(long context) {
        try (Arena arena = Arena.ofConfined()) {
            call(
                    Call.VERIFY_ALGORITHMS,
                    context,
                    arena.allocateFrom(JAVA_SHORT, SIGNATURE_SCHEMES).address(),
                    (long) SIGNATURE_SCHEMES.length);
        }
    }

    /** Makes an {@code SSL_CTX} prefer AES-256 in TLS 1.3. */
    static void preferAes256(long context) {
        call(Call.COMPLIANCE_POLICY, context, AES_256_FIRST);
    }

    /**
     * Returns tls-unique (RFC 5929 section 3) of an open {@code SSL}, or null in TLS 1.3, which has
     * none.
     */
    static byte @Nullable [] tlsUnique(long engine) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment value = arena.allocate(FINISHED_BYTES);
            return call(
                            Call.TLS_UNIQUE,
                            engine,
                            value.address(),
                            arena.allocate(JAVA_LONG).address(),
                            FINISHED_BYTES)
                    ? value.toArray(JAVA_BYTE)
                    : null;
        }
    }

    private static boolean call(Call call, Object... arguments) {
        MemorySegment address = ADDRESSES.get(call);
        if (address == null) {
            return false;
        }
        MethodHandle handle =
                HANDLES.computeIfAbsent(
                        call, _ -> Linker.nativeLinker().downcallHandle(address, call.type));
        try {
            return (int) handle.invokeWithArguments(arguments) == 1;
        } catch (Throwable impossible) {
            throw new IllegalStateException(call.symbol, impossible);
        }
    }

    private static Map<Call, MemorySegment> locate() {
        String name = "libnetty_tcnative_linux_" + PlatformDependent.normalizedArch();
        Map<Call, MemorySegment> found = new EnumMap<>(Call.class);
        try (InputStream file =
                BoringSsl.class.getResourceAsStream("/META-INF/native/" + name + ".so")) {
            Optional<LoadedLibrary> library =
                    file == null ? Optional.empty() : LoadedLibrary.find(name, file.readAllBytes());
            for (Call call : Call.values()) {
                library.flatMap(loaded -> loaded.function(call.symbol))
                        .ifPresent(address -> found.put(call, address));
            }
        } catch (IOException unreadable) {
            LOG.debug("BoringSSL keeps its defaults", unreadable);
        }
        return found;
    }
}
