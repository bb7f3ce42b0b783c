package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HtxSizes;

/**
 * How far rules may lengthen a head. In HAProxy the body that has come lies in the same buffer and
 * leaves as little as {@code tune.maxrewrite}. Bodies lie elsewhere here, so that bound holds only
 * for those who write it.
 */
final class RewriteRoom {

    private RewriteRoom() {}

    /**
     * Before rules run.
     *
     * @param unreadBytes what has come behind the head of a message with a body
     */
    static void share(SessionContext session, HttpHead head, int unreadBytes) {
        if (unreadBytes == 0 || !session.proxies().config().global().tuning().boundsRewrites()) {
            return;
        }
        HeadLimits limits = session.headLimits();
        long bodyBytes =
                head.contentLength() < 0
                        ? unreadBytes
                        : Math.min(unreadBytes, head.contentLength());
        long takenBytes =
                Math.clamp(
                        limits.maxHeadBytes() - HtxSizes.occupied(head),
                        0,
                        bodyBytes + HtxSizes.DESCRIPTOR_BYTES);
        head.withhold((int) takenBytes);
    }

    /** After them: the fields that frame the message on its way must always fit. */
    static void reclaim(HttpHead head) {
        head.withhold(0);
    }
}
