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
 * A context that is freed once nobody can make a connection with it any more. Sessions of a former
 * configuration may connect with theirs for hours, so nobody can say when that is but the
 * collector. Connections hold references of their own. Any thread.
 */
final class HeldContext {

    private static final Cleaner CLEANER = Cleaner.create();

    private static final int KEY_PART_BYTES = 16;

    private final SslContext context;
    private final int maxRecordBytes;
    private final @Nullable JdkParameters parameters;

    HeldContext(SslContext context, TlsTuning tuning, @Nullable JdkParameters parameters) {
        this.parameters = parameters;
        this.maxRecordBytes = tuning.maxRecordBytes();
        this.context = context;
        var _ = CLEANER.register(this, () -> ReferenceCountUtil.release(context));
    }

    /** For a client that was accepted. */
    SslHandler newHandler(ByteBufAllocator allocator) {
        return prepared(context.newHandler(allocator));
    }

    /**
     * For a connection to a server.
     *
     * @param sessionKey under which its session is kept
     * @param resumes false has the JDK's engine keep none, as it does for a peer without a port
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

    /** The first key encrypts from now on. The JDK's engine has keys of its own. */
    void useTicketKeys(List<Bytes> keys) {
        try {
            if (context.sessionContext() instanceof OpenSslSessionContext sessions) {
                sessions.setTicketKeys(
                        keys.stream()
                                .map(HeldContext::ticketKey)
                                .toArray(OpenSslSessionTicketKey[]::new));
            }
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    /** The engine encrypts with AES-128: of a key of 80 bytes it takes 48. */
    private static OpenSslSessionTicketKey ticketKey(Bytes key) {
        byte[] all = key.toArray();
        return new OpenSslSessionTicketKey(
                Arrays.copyOf(all, KEY_PART_BYTES),
                Arrays.copyOfRange(all, all.length - KEY_PART_BYTES, all.length),
                Arrays.copyOfRange(all, KEY_PART_BYTES, 2 * KEY_PART_BYTES));
    }
}
