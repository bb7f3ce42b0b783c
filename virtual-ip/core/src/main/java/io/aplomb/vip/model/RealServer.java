package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Backend of a virtual server: a {@code real_server} block.
 *
 * @param weight 0 to 65535
 * @param inhibitOnFailure whether it stays in the tables with weight 0 when a check fails
 * @param upperThreshold connection count at which it stops receiving new ones, or 0 for no limit
 * @param lowerThreshold connection count below which it receives new ones again, or 0 for the
 *     kernel's default
 * @param mail whether to send e-mail on its state changes
 * @param checkers checks that must all succeed; if empty, the server is always up
 */
public record RealServer(
        IpAddress address,
        int port,
        int weight,
        VirtualServer.Forwarding forwarding,
        boolean inhibitOnFailure,
        long upperThreshold,
        long lowerThreshold,
        @Nullable Script notifyUp,
        @Nullable Script notifyDown,
        boolean mail,
        List<Checker> checkers,
        SourcePosition position) {

    public RealServer {
        checkers = List.copyOf(checkers);
    }

    /** Returns a copy that counts as down until its checks have succeeded. */
    RealServer initiallyDown() {
        return new RealServer(
                address,
                port,
                weight,
                forwarding,
                inhibitOnFailure,
                upperThreshold,
                lowerThreshold,
                notifyUp,
                notifyDown,
                mail,
                checkers.stream().map(Checker::initiallyDown).toList(),
                position);
    }
}
