package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * The {@code tune.ssl.*} values (manual 3.2).
 *
 * @param cachedSessions {@code cachesize}; 0 for no cache
 * @param maxRecordBytes the maximum plaintext per record; 0 for the protocol's limit
 * @param smallRecords null without {@code maxrecord}
 * @param captureBytes how much of a ClientHello is retained for fetches
 * @param keyLog whether TLS 1.3 secrets are retained for fetches
 * @param generatedCertificates {@code ssl-ctx-cache-size}
 */
public record TlsTuning(
        int cachedSessions,
        long sessionLifetimeMs,
        int maxRecordBytes,
        @Nullable SmallRecords smallRecords,
        int captureBytes,
        boolean keyLog,
        int generatedCertificates) {

    /**
     * HAProxy's defaults. The session lifetime is OpenSSL's, which HAProxy actually uses, not the
     * five minutes in its manual.
     */
    public static final TlsTuning DEFAULT =
            new TlsTuning(20_000, 7_200_000, 0, null, 0, false, 1_000);

    /**
     * Smaller records used at the start of a transfer to a client.
     *
     * @param idleMs {@code tune.idletimer}: the idle time after which they are used again; 0 for
     *     never
     */
    public record SmallRecords(int sizeBytes, long idleMs) {}
}
