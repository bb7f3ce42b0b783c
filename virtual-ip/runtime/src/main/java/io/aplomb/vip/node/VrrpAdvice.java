package io.aplomb.vip.node;

import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.vrrp.advice.Advice;
import io.aplomb.vip.vrrp.advice.PeerPriorities;
import io.aplomb.vip.vrrp.advice.WeightAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Advice on the priorities and weights of a complete configuration. Has no side effects. */
public final class VrrpAdvice {

    private VrrpAdvice() {}

    /** Returns the advice in instance order, without knowledge of the peers' priorities. */
    public static List<Advice> analyze(VrrpConfig config) {
        return analyze(config, Map.of());
    }

    /**
     * Returns the advice, taking the peers' priorities into account.
     *
     * @param peers priorities by VRID
     */
    public static List<Advice> analyze(VrrpConfig config, Map<Integer, PeerPriorities> peers) {
        List<Advice> all = new ArrayList<>();
        int autoPriority = config.global().scheduling().maxAutoPriority();
        if (autoPriority > 0) {
            all.add(WeightAdvice.forAutoPriority(autoPriority));
        }
        for (Instance instance : config.instances()) {
            // Weights that a group ignores have already been removed from its members.
            all.addAll(
                    WeightAdvice.analyze(
                            RouterConfigs.of(config, instance, false),
                            false,
                            peers.get(instance.virtualRouterId())));
        }
        return all;
    }

    /** Returns the priority that an instance advertises while all its tracked items are up. */
    public static int healthyPriority(VrrpConfig config, Instance instance) {
        return WeightAdvice.healthyPriority(RouterConfigs.of(config, instance, false));
    }
}
