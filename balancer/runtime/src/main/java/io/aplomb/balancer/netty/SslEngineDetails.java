package io.aplomb.balancer.netty;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslProtocols;
import io.netty.internal.tcnative.SSL;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.function.LongFunction;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Access to TLS connection details and settings that {@code SSLEngine} does not expose. BoringSSL
 * provides all of them while the connection is open; for the JDK's engine, only session resumption
 * can be detected.
 */
public final class SslEngineDetails {

    /** Key under which a session stores the engine that created it. */
    private static final String CREATOR_KEY = "io.aplomb.proxy.tls.maker";

    private SslEngineDetails() {}

    /**
     * Marks a full handshake on a JDK engine, which selects a certificate only in that case (RFC
     * 5246 section 7.3, RFC 8446 section 2.2). A resumed session refers to another engine, or to
     * none if it came from a ticket.
     */
    public static void certificateChosen(SSLEngine engine) {
        SSLSession session = engine.getHandshakeSession();
        if (!(engine instanceof ReferenceCountedOpenSslEngine) && session != null) {
            session.putValue(CREATOR_KEY, new WeakReference<>(engine));
        }
    }

    /**
     * Applies {@code no-tls-tickets} (manual 5.1), so TLS 1.2 sessions are cached by id instead.
     * Affects only BoringSSL; the JDK has just a JVM-wide switch.
     */
    public static void withoutTickets(SSLEngine engine) {
        if (engine instanceof ReferenceCountedOpenSslEngine openSsl) {
            SSL.setOptions(openSsl.sslPointer(), SSL.SSL_OP_NO_TICKET);
        }
    }

    /** Returns whether the server handshake that just finished resumed a session. */
    public static boolean resumed(SSLEngine engine) {
        if (engine instanceof ReferenceCountedOpenSslEngine openSsl) {
            long pointer = openSsl.sslPointer();
            return pointer != 0 && SSL.isSessionReused(pointer);
        }
        return !engine.getUseClientMode()
                && !(engine.getSession().getValue(CREATOR_KEY) instanceof WeakReference<?> creator
                        && creator.get() == engine);
    }

    public static @Nullable String npn(SSLEngine engine) {
        String name = read(engine, SSL::getNextProtoNegotiated);
        return name == null || name.isEmpty() ? null : name;
    }

    public static byte @Nullable [] clientRandom(SSLEngine engine) {
        return read(engine, SSL::getClientRandom);
    }

    public static byte @Nullable [] serverRandom(SSLEngine engine) {
        return read(engine, SSL::getServerRandom);
    }

    public static byte @Nullable [] masterSecret(SSLEngine engine) {
        return read(engine, SSL::getMasterKey);
    }

    public static byte @Nullable [] channelBinding(SSLEngine engine) {
        return read(engine, BoringSsl::tlsUnique);
    }

    /**
     * Returns the cipher suite during the handshake. OpenSSL reports it that early only for TLS
     * 1.3.
     */
    public static @Nullable String cipher(SSLEngine engine) {
        return isTls13(engine) ? read(engine, SSL::getCipherForSSL) : null;
    }

    /**
     * Returns whether TLS 1.3 was negotiated. Valid during the handshake once the hellos have been
     * exchanged.
     */
    public static boolean isTls13(SSLEngine engine) {
        if (engine instanceof ReferenceCountedOpenSslEngine) {
            return SslProtocols.TLS_v1_3.equals(read(engine, SSL::getVersion));
        }
        SSLSession session = engine.getHandshakeSession();
        return session != null && SslProtocols.TLS_v1_3.equals(session.getProtocol());
    }

    /** Returns the key exchange group in HAProxy's notation. */
    public static @Nullable String curve(SSLEngine engine) {
        String name = read(engine, SslEngineDetails::groupName);
        return name == null || !name.startsWith("P-")
                ? name
                : "SECP" + name.substring("P-".length()) + "R1";
    }

    private static @Nullable String groupName(long pointer) {
        try {
            return SSL.getGroupName(pointer);
        } catch (Exception unknown) {
            return null;
        }
    }

    /**
     * Makes a client engine send SNI. With BoringSSL, the standard API would also reapply all other
     * parameters.
     */
    public static void sendServerName(SSLEngine engine, String serverName) {
        if (engine instanceof ReferenceCountedOpenSslEngine openSsl) {
            SSL.setTlsExtHostName(openSsl.sslPointer(), serverName);
            return;
        }
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(serverName)));
        engine.setSSLParameters(parameters);
    }

    private static <T> @Nullable T read(SSLEngine engine, LongFunction<@Nullable T> reader) {
        if (!(engine instanceof ReferenceCountedOpenSslEngine openSsl)) {
            return null;
        }
        long pointer = openSsl.sslPointer();
        return pointer == 0 ? null : reader.apply(pointer);
    }
}
