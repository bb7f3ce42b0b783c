package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsTuning;
import io.aplomb.base.Bytes;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.OpenSslSessionTicketKey;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * TLS context whose native memory is freed when it becomes unreachable. Sessions of a previous
 * configuration may open connections with it for hours, so only the garbage collector knows when
 * that is. Connections hold their own references. Thread-safe.
 */
final class GcManagedTlsContext {

    private static final Cleaner CLEANER = Cleaner.create();

    private static final int KEY_PART_BYTES = 16;

    private final SslContext context;
    private final int maxRecordBytes;
    private final @Nullable JdkParameters parameters;

    GcManagedTlsContext(SslContext context, TlsTuning tuning, @Nullable JdkParameters parameters) {
        this.parameters = parameters;
        this.maxRecordBytes = tuning.maxRecordBytes();
        this.context = context;
        CLEANER.register(this, () -> ReferenceCountUtil.release(context));
    }

    /** Creates the handler for an accepted client connection. */
    SslHandler newHandler(ByteBufAllocator allocator) {
        return prepared(context.newHandler(allocator));
    }

    /**
     * Creates the handler for a connection to a server.
     *
     * @param sessionKey the key in the session cache
     * @param resumes if false, the JDK's engine caches no session, as for a peer without a port
     */
    SslHandler newHandler(ByteBufAllocator allocator, String sessionKey, boolean resumes) {
        return prepared(
                context.newHandler(allocator, sessionKey, parameters == null || resumes ? 0 : -1));
    }

    private SslHandler prepared(SslHandler handler) {
        try {
            if (parameters != null) {
                parameters.applyTo(handler.engine());
            }
            if (maxRecordBytes > 0) {
                handler.setWrapDataSize(maxRecordBytes);
            }
            return handler;
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    /** Sets the ticket keys, the first of which encrypts. The JDK's engine uses its own keys. */
    void useTicketKeys(List<Bytes> keys) {
        try {
            if (context.sessionContext() instanceof OpenSslSessionContext sessions) {
                sessions.setTicketKeys(
                        keys.stream()
                                .map(GcManagedTlsContext::ticketKey)
                                .toArray(OpenSslSessionTicketKey[]::new));
            }
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    /** Converts a key. The engine uses AES-128, so it takes only 48 bytes of an 80-byte key. */
    private static OpenSslSessionTicketKey ticketKey(Bytes key) {
        byte[] all = key.toArray();
        return new OpenSslSessionTicketKey(
                Arrays.copyOf(all, KEY_PART_BYTES),
                Arrays.copyOfRange(all, all.length - KEY_PART_BYTES, all.length),
                Arrays.copyOfRange(all, KEY_PART_BYTES, 2 * KEY_PART_BYTES));
    }
}
