package io.aplomb.vip.vrrp.router;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.vrrp.track.TrackStatus;
import io.aplomb.vip.vrrp.track.TrackedItem;
import io.aplomb.vip.vrrp.track.Tracking;
import io.aplomb.vip.vrrp.track.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Local health of a router: link state, source address and status of the tracked items. */
final class Watch {

    private final Map<String, TrackStatus> statuses = new HashMap<>();
    private boolean linkUp = true;
    private @Nullable IpAddress source;
    private Verdict verdict;

    Watch(RouterConfig config) {
        verdict = new Verdict(config.election().priority(), List.of(), List.of());
        judge(config);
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

    void judge(RouterConfig config) {
        Set<String> names = new HashSet<>();
        config.tracked().forEach(item -> names.add(item.name()));
        statuses.keySet().retainAll(names);
        verdict =
                Tracking.judge(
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

    Standing standing() {
        if (!linkUp || source == null || !verdict.faults().isEmpty()) {
            return Standing.FAULTY;
        }
        return verdict.unknown().isEmpty() ? Standing.READY : Standing.WAITING;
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
