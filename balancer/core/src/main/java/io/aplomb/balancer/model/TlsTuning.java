package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * The {@code tune.ssl.*} values (manual 3.2).
 *
 * @param cachedSessions {@code cachesize}; 0 for no cache
 * @param maxRecordBytes of plain text in one record; 0 for the protocol's own limit
 * @param smallRecords null without {@code maxrecord}
 * @param captureBytes kept of a client's hello for fetches
 * @param keyLog whether the secrets of TLS 1.3 are kept for fetches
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
     * HAProxy's. The lifetime is what it really has, OpenSSL's, not the five minutes of its manual.
     */
    public static final TlsTuning DEFAULT =
            new TlsTuning(20_000, 7_200_000, 0, null, 0, false, 1_000);

    /**
     * The records with which a transfer to a client begins.
     *
     * @param idleMs {@code tune.idletimer}: after such a pause it begins anew; 0 for never
     */
    public record SmallRecords(int sizeBytes, long idleMs) {}
}
