package io.aplomb.balancer.tls;

import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.internal.tcnative.SSL;
import io.netty.internal.tcnative.SSLContext;
import java.lang.invoke.MethodHandles;
import java.security.GeneralSecurityException;
import java.util.List;

/**
 * Settings of BoringSSL that tcnative has and Netty's builder lacks; for a context not yet in use.
 */
final class NativeContext {

    private NativeContext() {}

    /**
     * Takes OpenSSL's notation whole ({@code ECDHE+AESGCM:!SHA1}); false when it leaves no cipher.
     */
    static boolean useCiphers(ReferenceCountedOpenSslContext context, String ciphers) {
        long address = address(context);
        try {
            return SSLContext.setCipherSuite(address, ciphers, false);
        } catch (Exception noMatch) {
            SSL.clearError();
            return false;
        }
    }

    /** The ciphers that OpenSSL's notation stands for. */
    static List<String> cipherNames(String ciphers) throws GeneralSecurityException {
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

    /** Netty's builder has one list for both NPN and ALPN. */
    static void offerByNpn(ReferenceCountedOpenSslContext context, List<String> protocols) {
        SSLContext.setNpnProtos(
                address(context),
                protocols.toArray(String[]::new),
                SSL.SSL_SELECTOR_FAILURE_CHOOSE_MY_LAST_PROTOCOL);
    }

    static void acceptAllKeyTypes(ReferenceCountedOpenSslContext context) {
        BoringSsl.acceptAllKeyTypes(SSLContext.getSslCtx(address(context)));
    }

    static void preferAes256(ReferenceCountedOpenSslContext context) {
        BoringSsl.preferAes256(SSLContext.getSslCtx(address(context)));
    }

    static void preferClientCiphers(ReferenceCountedOpenSslContext context) {
        SSLContext.clearOptions(address(context), SSL.SSL_OP_CIPHER_SERVER_PREFERENCE);
    }

    static void logKeys(ReferenceCountedOpenSslContext context, KeyLog log) {
        SSLContext.setKeyLogCallback(address(context), log);
    }

    /** The field is protected, in a class that cannot be extended from outside its package. */
    private static long address(ReferenceCountedOpenSslContext context) {
        Class<?> type = ReferenceCountedOpenSslContext.class;
        try {
            return (long)
                    MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                            .findVarHandle(type, "ctx", long.class)
                            .get(context);
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError("this version of Netty keeps its context elsewhere", changed);
        }
    }
}
