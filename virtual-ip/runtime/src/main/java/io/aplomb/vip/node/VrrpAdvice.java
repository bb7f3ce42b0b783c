package io.aplomb.vip.node;

import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.vrrp.advice.Advice;
import io.aplomb.vip.vrrp.advice.PeerPriorities;
import io.aplomb.vip.vrrp.advice.WeightAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What an operator should know about a configuration before it surprises him. Pure. */
public final class VrrpAdvice {

    private VrrpAdvice() {}

    /** In the order of the instances, where nothing is known of the other machines' priorities. */
    public static List<Advice> about(VrrpConfig config) {
        return about(config, Map.of());
    }

    /**
     * The same with what is known of the others.
     *
     * @param peers by the number of their virtual router
     */
    public static List<Advice> about(VrrpConfig config, Map<Integer, PeerPriorities> peers) {
        List<Advice> all = new ArrayList<>();
        int autoPriority = config.global().scheduling().maxAutoPriority();
        if (autoPriority > 0) {
            all.add(WeightAdvice.aboutAutoPriority(autoPriority));
        }
        for (Instance instance : config.instances()) {
            // Weights that a group does not count are 0 in its members already.
            all.addAll(
                    WeightAdvice.about(
                            RouterConfigs.of(config, instance, false),
                            false,
                            peers.get(instance.virtualRouterId())));
        }
        return all;
    }

    /** The priority that an instance tells while all that it watches is well. */
    public static int healthyPriority(VrrpConfig config, Instance instance) {
        return WeightAdvice.healthyPriority(RouterConfigs.of(config, instance, false));
    }
}
