package io.aplomb.vip.node;

import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.SyncGroup;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.vrrp.router.RouterConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Routers and sync groups that a configuration requires, built and validated in full before
 * anything is changed.
 */
record RouterPlan(Map<String, Planned> routers, List<SyncGroup> groups) {

    /**
     * Planned router.
     *
     * @param linkName the name of its virtual MAC interface, or null
     */
    record Planned(Instance instance, RouterConfig config, @Nullable String linkName) {}

    /**
     * Builds the plan for a configuration.
     *
     * @param watchesProxy whether all routers track the local proxy
     * @throws IllegalArgumentException for errors that the configuration parser should have
     *     rejected
     */
    static RouterPlan of(VrrpConfig config, boolean watchesProxy) {
        Map<String, Planned> routers = new LinkedHashMap<>();
        VirtualMacNames names = VirtualMacNames.of(config);
        for (Instance instance : config.instances()) {
            routers.put(
                    instance.name(),
                    new Planned(
                            instance,
                            RouterConfigs.of(config, instance, watchesProxy),
                            names.next(instance)));
        }
        return new RouterPlan(routers, config.syncGroups());
    }

    /** Returns whether the plan has a group with the same name and members. */
    boolean keeps(SyncGroup group) {
        return group(group.name())
                .filter(each -> each.members().equals(group.members()))
                .isPresent();
    }

    Optional<SyncGroup> group(String name) {
        return groups.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
