package io.aplomb.vip.lvs.pool;

import io.aplomb.vip.lvs.pool.Pool.Target;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.model.RealServer;
import io.aplomb.vip.model.VirtualServer;
import io.aplomb.vip.model.VirtualServer.SorryServer;
import java.util.ArrayList;
import java.util.List;

/**
 * State of a virtual server's real servers and quorum, following keepalived's rules.
 *
 * <ol>
 *   <li>A real server is alive while all its checks are up.
 *   <li>The quorum is gained when the total weight of live servers reaches {@code quorum +
 *       hysteresis}, and lost when it falls below {@code quorum - hysteresis} or to zero.
 *   <li>Without quorum, the sorry server replaces all real servers. If there is no sorry server,
 *       the quorum only triggers scripts.
 *   <li>With {@code inhibit_on_failure}, a removed server stays in the tables with weight 0. The
 *       sorry server has a similar option.
 * </ol>
 *
 * <p>Not thread-safe.
 */
public final class VirtualServerState {

    private static final int MAX_WEIGHT = 65_535;

    private final VirtualServer config;
    private final List<Member> members = new ArrayList<>();
    private boolean quorum;

    /** State of one real server. */
    private static final class Member {
        private final RealServer config;
        private final boolean[] up;
        private final int[] weightChange;

        Member(RealServer config) {
            this.config = config;
            this.up = new boolean[config.checkers().size()];
            this.weightChange = new int[up.length];
            for (int i = 0; i < up.length; i++) {
                up[i] = !config.checkers().get(i).timing().alpha();
            }
        }

        boolean isAlive() {
            for (boolean check : up) {
                if (!check) {
                    return false;
                }
            }
            return true;
        }

        int weight() {
            long weight = config.weight();
            for (int change : weightChange) {
                weight += change;
            }
            return Math.clamp(weight, 0, MAX_WEIGHT);
        }
    }

    public VirtualServerState(VirtualServer config) {
        this.config = config;
        config.realServers().forEach(real -> members.add(new Member(real)));
    }

    public VirtualServer config() {
        return config;
    }

    public boolean hasQuorum() {
        return quorum;
    }

    /** Returns whether the real server with this index is alive. */
    public boolean isAlive(int server) {
        return members.get(server).isAlive();
    }

    /** Returns the current weight of a real server, even if it is down. */
    public int weight(int server) {
        return members.get(server).weight();
    }

    /**
     * Returns the initial effects.
     *
     * @param notifyServers {@code rs_init_notifies}: run the notify scripts for each real server's
     *     initial state
     */
    public List<PoolEffect> start(boolean notifyServers) {
        List<PoolEffect> effects = new ArrayList<>();
        effects.add(new PoolEffect.PoolChanged());
        for (int i = 0; i < members.size(); i++) {
            if (notifyServers) {
                effects.add(isAlive(i) ? new PoolEffect.ServerUp(i) : new PoolEffect.ServerDown(i));
            }
        }
        updateQuorum(effects);
        if (!quorum && config.sorryServer() != null) {
            effects.add(new PoolEffect.QuorumLost(liveWeight()));
        }
        return effects;
    }

    /**
     * Records a change in a check's state or weight.
     *
     * @param weightChange the amount that the check adds to the configured weight
     */
    public List<PoolEffect> onCheckChanged(int server, int check, boolean up, int weightChange) {
        Member member = members.get(server);
        Pool before = pool();
        boolean wasAlive = member.isAlive();
        member.up[check] = up;
        member.weightChange[check] = weightChange;
        List<PoolEffect> effects = new ArrayList<>();
        if (member.isAlive() != wasAlive) {
            effects.add(
                    wasAlive ? new PoolEffect.ServerDown(server) : new PoolEffect.ServerUp(server));
        }
        updateQuorum(effects);
        if (!pool().equals(before)) {
            // Update the kernel first, so that scripts observe the new state.
            effects.addFirst(new PoolEffect.PoolChanged());
        }
        return effects;
    }

    /**
     * Returns the effects for shutdown. With {@code omega}, all live servers and the quorum are
     * reported down.
     */
    public List<PoolEffect> stop() {
        List<PoolEffect> effects = new ArrayList<>();
        if (config.omega()) {
            for (int i = 0; i < members.size(); i++) {
                if (isAlive(i)) {
                    effects.add(new PoolEffect.ServerDown(i));
                }
            }
            if (quorum) {
                effects.add(new PoolEffect.QuorumLost(0));
            }
        }
        return effects;
    }

    private void updateQuorum(List<PoolEffect> effects) {
        long weight = liveWeight();
        VirtualServer.Quorum wanted = config.quorum();
        if (!quorum && weight >= wanted.weight() + wanted.hysteresis()) {
            quorum = true;
            effects.add(new PoolEffect.QuorumGained(weight));
        } else if (quorum && (weight == 0 || weight < wanted.weight() - wanted.hysteresis())) {
            quorum = false;
            effects.add(new PoolEffect.QuorumLost(weight));
        }
    }

    /** Returns the total weight of the live real servers. */
    public long liveWeight() {
        return members.stream().filter(Member::isAlive).mapToLong(Member::weight).sum();
    }

    /** Returns the servers that should currently be in the kernel's tables. */
    public Pool pool() {
        SorryServer sorry = config.sorryServer();
        boolean sorryServes = sorry != null && !quorum;
        List<Target> targets = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            if (member.isAlive() && !sorryServes) {
                targets.add(target(i, member.config, member.weight(), false));
            } else if (member.config.inhibitOnFailure()) {
                targets.add(target(i, member.config, 0, true));
            }
        }
        if (sorry != null && (sorryServes || sorry.inhibit())) {
            int weight = sorryServes ? 1 : 0;
            targets.add(
                    new Target(
                            members.size(),
                            sorry.address(),
                            sorry.port(),
                            sorry.forwarding(),
                            weight,
                            !sorryServes,
                            0,
                            0));
        }
        return new Pool(targets);
    }

    private static Target target(int slot, RealServer real, int weight, boolean failed) {
        return new Target(
                slot,
                real.address(),
                real.port(),
                real.forwarding(),
                weight,
                failed,
                real.upperThreshold(),
                real.lowerThreshold());
    }

    /**
     * Returns the amount that the exit status of a {@code misc_dynamic} program adds to the
     * configured weight. Statuses 0 and 1 leave the weight unchanged (keepalived.conf(5)).
     *
     * @param before the check's previous adjustment
     */
    public static int weightChange(Checker.Misc check, RealServer server, int status, int before) {
        if (!check.dynamic() || status < 2) {
            return before;
        }
        return status - 2 - server.weight();
    }
}
