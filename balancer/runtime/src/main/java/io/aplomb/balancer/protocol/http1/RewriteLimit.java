package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HtxSizes;

/**
 * Limit on how much rules may grow a head. In HAProxy, the received body shares the head's buffer
 * and may leave only {@code tune.maxrewrite} free. Aplomb stores bodies separately, so it applies
 * that limit only if the configuration sets it explicitly.
 */
final class RewriteLimit {

    private RewriteLimit() {}

    /**
     * Reserves space for the body before the rules run.
     *
     * @param unreadBytes the bytes received after the head of a message that has a body
     */
    static void reserveForBody(SessionContext session, HttpHead head, int unreadBytes) {
        if (unreadBytes == 0 || !session.proxies().config().global().tuning().boundsRewrites()) {
            return;
        }
        HeadLimits limits = session.headLimits();
        long bodyBytes =
                head.contentLength() < 0
                        ? unreadBytes
                        : Math.min(unreadBytes, head.contentLength());
        long reservedBytes =
                Math.clamp(
                        limits.maxHeadBytes() - HtxSizes.occupiedBytes(head),
                        0,
                        bodyBytes + HtxSizes.DESCRIPTOR_BYTES);
        head.reserveBytes((int) reservedBytes);
    }

    /** Restores the full limit after the rules, because the framing fields must always fit. */
    static void restore(HttpHead head) {
        head.reserveBytes(0);
    }
}
