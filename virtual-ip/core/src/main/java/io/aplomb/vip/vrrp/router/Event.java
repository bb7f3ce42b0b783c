package io.aplomb.vip.vrrp.router;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.vrrp.track.TrackStatus;
import io.aplomb.vip.vrrp.wire.Advert;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Input to the state machine of a virtual router. */
public sealed interface Event {

    /**
     * Starts the router. The known link state, source address and tracked items must have been
     * reported before.
     */
    record Startup() implements Event {}

    /** Stops the router. */
    record Shutdown() implements Event {}

    /**
     * An advert passed validation.
     *
     * @param receivedNs its arrival time on the event clock. The caller must deliver received
     *     adverts before expired timers, so that a timely advert prevents a takeover.
     */
    record AdvertReceived(Advert advert, IpAddress sender, long receivedNs) implements Event {}

    /**
     * A timer set by {@link Effect.SetTimer} expired. Late, early and duplicate events are
     * harmless.
     */
    record TimerExpired(Timer timer) implements Event {}

    /** The interface went up or down. It is initially assumed to be up. */
    record LinkChanged(boolean up) implements Event {}

    /**
     * The source address for adverts changed. It is null if the interface has none, which is the
     * initial assumption.
     */
    record SourceChanged(@Nullable IpAddress address) implements Event {}

    /** The status of a tracked item changed. Ignored if this router does not track the item. */
    record TrackedChanged(String item, TrackStatus status) implements Event {}

    /** An operator set a new base priority, 1 to 255. */
    record PriorityChanged(int priority) implements Event {}

    /** Addresses that the Master holds were removed externally. */
    record AddressesLost(List<VirtualAddress> addresses) implements Event {
        public AddressesLost {
            addresses = List.copyOf(addresses);
        }
    }

    /** The router's configuration was reloaded; see {@link RouterConfig#canReloadAs}. */
    record Reload(RouterConfig config) implements Event {}

    /**
     * An operator requested that another router become Master. Ignored unless this router is
     * Master. In a sync group, it must be sent to all members.
     */
    record HandOver() implements Event {}
}
