package io.aplomb.vip.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventSink;
import io.aplomb.api.event.Measurement;
import io.aplomb.vip.vrrp.router.RouterConfig;
import io.aplomb.vip.vrrp.router.State;
import io.aplomb.vip.vrrp.router.VirtualAddress;
import io.aplomb.vip.vrrp.wire.Vrrp;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Emitter of timeline events for address takeovers and the fate of the previous Master. Confined to
 * the thread of the {@link VrrpNode}.
 */
final class RouterEventEmitter {

    /** A Master whose last advert is at most this many intervals old counts as alive. */
    private static final double ALIVE_INTERVALS = 1.5;

    private final EventSink sink;

    /** Routers that hold their addresses, so that adding them again emits no event. */
    private final Set<String> owned = new HashSet<>();

    RouterEventEmitter(EventSink sink) {
        this.sink = sink;
    }

    /**
     * Reports why a router is about to take over, if there was a previous Master. Runs on the
     * failover path and must be fast.
     */
    void beforeTakeover(RunningRouter router, List<VirtualAddress> addresses) {
        RunningRouter.LastAdvert last = router.lastAdvert();
        if (last == null || addresses.isEmpty() || owned.contains(router.name())) {
            return;
        }
        String owner = last.sender().toString();
        if (last.priority() == Vrrp.PRIORITY_RESIGN) {
            sink.emit(EventKind.MASTER_RESIGNED, router.name(), owner);
            return;
        }
        long silentNs = System.nanoTime() - last.receivedNs();
        RouterConfig config = router.router().config();
        boolean lowerPriority = last.priority() < config.election().priority();
        if (lowerPriority && silentNs < ALIVE_INTERVALS * config.wire().interval().ns()) {
            sink.emit(EventKind.MASTER_OUTRANKED, router.name(), owner);
            return;
        }
        sink.emit(
                EventKind.MASTER_LOST,
                router.name(),
                owner,
                Map.of(Measurement.SILENT_MS, TimeUnit.NANOSECONDS.toMillis(silentNs)));
    }

    /** Reports that the addresses have been added. */
    void addressesAdded(RunningRouter router, List<VirtualAddress> addresses) {
        if (!addresses.isEmpty() && owned.add(router.name())) {
            router.forgetLastAdvert();
            String all =
                    addresses.stream()
                            .map(address -> address.address().toString())
                            .collect(Collectors.joining(", "));
            sink.emit(EventKind.ADDRESS_HELD, router.name(), all);
        }
    }

    /** Reports a state change. */
    void entered(RunningRouter router, State from, State to) {
        if (to == State.FAULT) {
            sink.emit(
                    from == State.MASTER ? EventKind.ROUTER_FAULT : EventKind.ROUTER_UNFIT,
                    router.name(),
                    String.join(", ", router.router().status().faults()));
        } else if (from == State.MASTER) {
            sink.emit(EventKind.ADDRESS_GIVEN_UP, router.name(), "");
        } else if (to == State.BACKUP) {
            // Earlier adverts do not identify the current Master.
            router.forgetLastAdvert();
        }
        if (to != State.MASTER) {
            owned.remove(router.name());
        }
    }

    /** Reports that a router stopped. */
    void stopped(RunningRouter router, State from) {
        if (from == State.MASTER) {
            sink.emit(EventKind.ADDRESS_GIVEN_UP, router.name(), "");
        }
        owned.remove(router.name());
    }
}
