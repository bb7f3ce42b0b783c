package io.aplomb.balancer.netty;

import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.internal.tcnative.SSL;
import io.netty.internal.tcnative.SSLContext;
import java.lang.invoke.MethodHandles;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.ObjLongConsumer;

/**
 * BoringSSL settings that tcnative supports but Netty's builder does not. They must be applied
 * before the context is used.
 */
public final class NativeContext {

    private NativeContext() {}

    /**
     * Applies an OpenSSL cipher string such as {@code ECDHE+AESGCM:!SHA1}. Returns false if it
     * matches no cipher.
     */
    public static boolean useCiphers(ReferenceCountedOpenSslContext context, String ciphers) {
        long address = address(context);
        try {
            return SSLContext.setCipherSuite(address, ciphers, false);
        } catch (Exception noMatch) {
            SSL.clearError();
            return false;
        }
    }

    /** Expands an OpenSSL cipher string to cipher names. */
    public static List<String> cipherNames(String ciphers) throws GeneralSecurityException {
        long context = 0;
        try {
            context = SSLContext.make(SSL.SSL_PROTOCOL_ALL, SSL.SSL_MODE_CLIENT);
            SSLContext.setCipherSuite(context, ciphers, false);
            long engine = SSL.newSSL(context, false);
            try {
                return List.of(SSL.getCiphers(engine));
            } finally {
                SSL.freeSSL(engine);
            }
        } catch (Exception noMatch) {
            SSL.clearError();
            throw new GeneralSecurityException("'ciphers " + ciphers + "' leaves none", noMatch);
        } finally {
            if (context != 0) {
                SSLContext.free(context);
            }
        }
    }

    /** Sets the NPN protocols, since Netty's builder has a single list for NPN and ALPN. */
    public static void offerByNpn(ReferenceCountedOpenSslContext context, List<String> protocols) {
        SSLContext.setNpnProtos(
                address(context),
                protocols.toArray(String[]::new),
                SSL.SSL_SELECTOR_FAILURE_CHOOSE_MY_LAST_PROTOCOL);
    }

    public static void acceptAllKeyTypes(ReferenceCountedOpenSslContext context) {
        BoringSsl.acceptAllKeyTypes(SSLContext.getSslCtx(address(context)));
    }

    public static void preferAes256(ReferenceCountedOpenSslContext context) {
        BoringSsl.preferAes256(SSLContext.getSslCtx(address(context)));
    }

    public static void preferClientCiphers(ReferenceCountedOpenSslContext context) {
        SSLContext.clearOptions(address(context), SSL.SSL_OP_CIPHER_SERVER_PREFERENCE);
    }

    /**
     * Reports each key log line with the native address of its engine, on the thread that runs the
     * handshake.
     */
    public static void logKeys(
            ReferenceCountedOpenSslContext context, ObjLongConsumer<byte[]> log) {
        SSLContext.setKeyLogCallback(address(context), (engine, line) -> log.accept(line, engine));
    }

    /**
     * Reads the native address reflectively; the field is protected and its class cannot be
     * extended from outside.
     */
    private static long address(ReferenceCountedOpenSslContext context) {
        Class<?> type = ReferenceCountedOpenSslContext.class;
        try {
            return (long)
                    MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                            .findVarHandle(type, "ctx", long.class)
                            .get(context);
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError(
                    "unsupported Netty version: native context field not found", changed);
        }
    }
}
