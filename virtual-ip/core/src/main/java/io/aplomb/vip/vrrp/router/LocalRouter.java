package io.aplomb.vip.vrrp.router;

import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Current configuration, priority and source address of the local router.
 *
 * @param priority the effective priority
 * @param source null while the interface has no address
 */
record LocalRouter(RouterConfig config, int priority, @Nullable IpAddress source) {

    /** Returns the source address, which always exists outside the fault state. */
    IpAddress requireSource() {
        return Check.present(source, "source address");
    }

    /** Returns whether this machine accepts packets for the addresses while it is Master. */
    boolean accepts() {
        return config.accept() || config.election().isOwner();
    }

    long intervalNs() {
        return config.wire().interval().ns();
    }
}
