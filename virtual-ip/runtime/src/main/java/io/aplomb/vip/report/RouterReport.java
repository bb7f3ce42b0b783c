package io.aplomb.vip.report;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.vrrp.router.RouterConfig;
import io.aplomb.vip.vrrp.router.RouterCounter;
import io.aplomb.vip.vrrp.router.RouterStatus;
import io.aplomb.vip.vrrp.router.State;
import io.aplomb.vip.vrrp.wire.DiscardReason;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Snapshot of a virtual router.
 *
 * @param source the source address of its adverts, or null
 * @param virtualLink the name of its virtual MAC interface, or null
 */
public record RouterReport(
        Instance instance,
        RouterConfig config,
        RouterStatus status,
        Map<DiscardReason, Long> discards,
        @Nullable IpAddress source,
        @Nullable String virtualLink) {

    public RouterReport {
        discards = Map.copyOf(discards);
    }

    String name() {
        return instance.name();
    }

    boolean isMaster() {
        return status.state() == State.MASTER;
    }

    /** Returns the default interface for its addresses, or an empty string if it has none. */
    String addressInterface() {
        String own = virtualLink == null ? instance.interfaceName() : virtualLink;
        return Objects.requireNonNullElse(own, "");
    }

    long count(RouterCounter count) {
        return status.counts().getOrDefault(count, 0L);
    }

    /** Returns the number of adverts discarded for any of these reasons. */
    long discarded(DiscardReason... reasons) {
        long sum = 0;
        for (DiscardReason reason : reasons) {
            sum += discards.getOrDefault(reason, 0L);
        }
        return sum;
    }
}
