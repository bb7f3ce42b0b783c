package io.aplomb.vip.vrrp.router;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.vrrp.track.TrackStatus;
import io.aplomb.vip.vrrp.track.TrackedItem;
import io.aplomb.vip.vrrp.track.Tracking;
import io.aplomb.vip.vrrp.track.TrackingResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Local health of a router: link state, source address and status of the tracked items. */
final class RouterHealth {

    private final Map<String, TrackStatus> statuses = new HashMap<>();
    private boolean linkUp = true;
    private @Nullable IpAddress source;
    private TrackingResult verdict;

    RouterHealth(RouterConfig config) {
        verdict = new TrackingResult(config.election().priority(), List.of(), List.of());
        evaluate(config);
    }

    void link(boolean up) {
        linkUp = up;
    }

    void source(@Nullable IpAddress address) {
        source = address;
    }

    /** Records the status of an item, unless the router does not track it. */
    void tracked(RouterConfig config, String item, TrackStatus status) {
        if (config.tracked().stream().map(TrackedItem::name).anyMatch(item::equals)) {
            statuses.put(item, status);
        }
    }

    void evaluate(RouterConfig config) {
        Set<String> names = new HashSet<>();
        config.tracked().forEach(item -> names.add(item.name()));
        statuses.keySet().retainAll(names);
        verdict =
                Tracking.evaluate(
                        config.election().priority(),
                        config.tracked(),
                        name -> statuses.getOrDefault(name, TrackStatus.UNKNOWN));
    }

    int priority() {
        return verdict.priority();
    }

    @Nullable IpAddress source() {
        return source;
    }

    Readiness readiness() {
        if (!linkUp || source == null || !verdict.faults().isEmpty()) {
            return Readiness.FAULTY;
        }
        return verdict.unknown().isEmpty() ? Readiness.READY : Readiness.WAITING;
    }

    /** Returns the causes of the fault state, for display. */
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        if (!linkUp) {
            faults.add("link down");
        }
        if (source == null) {
            faults.add("no source address");
        }
        faults.addAll(verdict.faults());
        return faults;
    }
}
