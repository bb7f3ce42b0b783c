package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.vip.model.StaticNetwork;
import io.aplomb.vip.model.VirtualAddress;
import io.aplomb.vip.model.VirtualRoute;
import io.aplomb.vip.model.VirtualRule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parsed {@code static_ipaddress}, {@code static_routes}, {@code static_rules} and {@code
 * track_group} blocks.
 */
final class StaticDraft {
    final List<VirtualAddress> addresses = new ArrayList<>();
    final List<VirtualRoute> routes = new ArrayList<>();
    final List<VirtualRule> rules = new ArrayList<>();

    /** The instances of each {@code track_group}. */
    final Map<String, List<ConfigToken>> trackGroups = new LinkedHashMap<>();

    private final List<Tracked> tracked = new ArrayList<>();

    /** Receiver of the {@code track_group} options in a block. */
    interface Tracker {
        /** For the blocks of an instance, where the option has no meaning. */
        Tracker NONE =
                (line, group, _) ->
                        line.warning(
                                group, "track_group is ignored outside static blocks", "remove it");

        /** Records an option. The device is null if the entry names no interface. */
        void track(Line line, ConfigToken group, @Nullable String device);
    }

    private record Tracked(ConfigToken group, @Nullable String device, boolean usesDefaultDevice) {}

    /**
     * Returns a tracker. Only addresses are placed on {@code default_interface} if they name none.
     */
    Tracker tracker(boolean usesDefaultDevice) {
        return (_, group, device) -> tracked.add(new Tracked(group, device, usesDefaultDevice));
    }

    /**
     * Makes the instances of each group track the interfaces of its entries. An entry that is
     * deleted is restored, so it is lost only with its interface.
     */
    void trackInterfaces(Drafts drafts, Diagnostics diagnostics) {
        for (Tracked entry : tracked) {
            ConfigToken group = entry.group();
            String device =
                    entry.device() == null && entry.usesDefaultDevice()
                            ? drafts.global.defaultInterface
                            : entry.device();
            if (!trackGroups.containsKey(group.text())) {
                TrackResolver.reportUndeclared(
                        group, "track_group", trackGroups.keySet(), diagnostics);
            }
            for (ConfigToken member : trackGroups.getOrDefault(group.text(), List.of())) {
                InstanceDraft instance = drafts.instances.get(member.text());
                if (instance == null) {
                    TrackResolver.reportUndeclared(
                            member, "vrrp_instance", drafts.instances.keySet(), diagnostics);
                } else if (device != null
                        && (instance.interfaceWord == null || !instance.interfaceWord.is(device))) {
                    instance.tracking.addInterface(
                            new ConfigToken(device, false, group.position(), group.width()));
                }
            }
        }
    }

    StaticNetwork build() {
        return new StaticNetwork(addresses, routes, rules);
    }
}
