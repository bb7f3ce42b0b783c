package io.aplomb.vip.lvs.plan;

import io.aplomb.base.SourcePosition;
import io.aplomb.vip.lvs.plan.Balancer.Destination;
import io.aplomb.vip.lvs.plan.Balancer.HashKey;
import io.aplomb.vip.lvs.plan.Balancer.Picker;
import io.aplomb.vip.lvs.plan.Buckets.Weighted;
import io.aplomb.vip.lvs.pool.Pool;
import io.aplomb.vip.lvs.pool.Pool.Target;
import io.aplomb.vip.model.RealServer;
import io.aplomb.vip.model.VirtualServer;
import io.aplomb.vip.model.VirtualServer.Forwarding;
import io.aplomb.vip.model.VirtualServer.Scheduler;
import io.aplomb.vip.model.VirtualServer.SorryServer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Translation of a virtual server into nftables balancers, supporting NAT with rr, wrr, sh, dh and
 * fo. lc and related schedulers are unsupported because nftables does not count connections; DR and
 * TUN are unsupported because they forward packets unmodified.
 */
public final class NftablesPlan {

    /**
     * Maximum length of a wrr sequence. Longer ones are replaced by weighted random selection to
     * limit the table size.
     */
    private static final int MAX_SEQUENCE_LENGTH = 4096;

    private NftablesPlan() {}

    /** Returns the settings of the virtual server that nftables does not support, if any. */
    public static List<UnsupportedSetting> refusals(VirtualServer server) {
        List<UnsupportedSetting> refusals = new ArrayList<>();
        Scheduler nearest = nearest(server.scheduler());
        if (nearest != server.scheduler()) {
            refusals.add(
                    refusal(
                            server.position(),
                            "lb_algo " + keyword(server.scheduler()),
                            nearest == Scheduler.SH
                                    ? "nftables has no Maglev hashing"
                                    : "nftables does not count the connections of a real server",
                            "write lb_algo " + keyword(nearest)));
        }
        if (server.onePacket()) {
            refusals.add(
                    refusal(
                            server.position(),
                            "ops",
                            "nftables keeps the packets of a flow together",
                            "remove it"));
        }
        for (RealServer real : server.realServers()) {
            forwarding(real.forwarding(), real.position(), refusals);
            if (real.upperThreshold() > 0 || real.lowerThreshold() > 0) {
                refusals.add(
                        refusal(
                                real.position(),
                                real.upperThreshold() > 0 ? "uthreshold" : "lthreshold",
                                "nftables does not count the connections of a real server",
                                "remove it"));
            }
        }
        SorryServer sorry = server.sorryServer();
        if (sorry != null) {
            forwarding(sorry.forwarding(), sorry.position(), refusals);
        }
        return refusals;
    }

    /** Returns the scheduler of nftables that behaves most like the given one. */
    public static Scheduler nearest(Scheduler scheduler) {
        return switch (scheduler) {
            case RR, WRR, SH, DH, FO -> scheduler;
            case LC -> Scheduler.RR;
            case WLC, LBLC, LBLCR, SED, NQ, TWOS -> Scheduler.WRR;
            case MH -> Scheduler.SH;
            case OVF -> Scheduler.FO;
        };
    }

    /**
     * Returns whether nftables can forward to all servers, if only with the {@link #nearest}
     * scheduler.
     */
    static boolean canForward(VirtualServer server) {
        SorryServer sorry = server.sorryServer();
        return (sorry == null || sorry.forwarding() == Forwarding.NAT)
                && server.realServers().stream()
                        .allMatch(real -> real.forwarding() == Forwarding.NAT);
    }

    private static void forwarding(
            Forwarding forwarding, SourcePosition position, List<UnsupportedSetting> refusals) {
        if (forwarding != Forwarding.NAT) {
            refusals.add(
                    refusal(
                            position,
                            "lb_kind " + forwarding,
                            "nftables rewrites addresses only",
                            "write lb_kind NAT and make this machine the real servers' gateway"));
        }
    }

    private static UnsupportedSetting refusal(
            SourcePosition position, String directive, String reason, String alternative) {
        return new UnsupportedSetting(
                position, directive, reason, "load the kernel module ip_vs, or " + alternative);
    }

    private static String keyword(Scheduler scheduler) {
        return scheduler.name().toLowerCase(Locale.ROOT);
    }

    /** Returns one balancer per service. */
    public static List<Balancer> balancers(VirtualServer server, Pool pool) {
        Picker picker = picker(server, pool);
        List<Balancer> balancers = new ArrayList<>();
        for (Match match : Matches.of(server)) {
            int servicePort = match instanceof Match.Addresses addresses ? addresses.port() : 0;
            List<Destination> destinations = new ArrayList<>();
            for (Target target : pool.targets()) {
                if (target.weight() > 0 || !target.failed()) {
                    int port = target.port() == 0 ? servicePort : target.port();
                    destinations.add(new Destination(target.slot(), target.address(), port));
                }
            }
            balancers.add(new Balancer(match, picker, destinations, server.persistence()));
        }
        return balancers;
    }

    private static Picker picker(VirtualServer server, Pool pool) {
        List<Weighted> live = new ArrayList<>();
        for (Target target : pool.targets()) {
            if (target.weight() > 0) {
                live.add(new Weighted(target.slot(), target.weight()));
            }
        }
        if (live.isEmpty()) {
            return new Picker.Reject();
        }
        return switch (server.scheduler()) {
            case RR -> new Picker.RoundRobin(live.stream().map(Weighted::slot).toList());
            case WRR -> weighted(live);
            case SH ->
                    new Picker.Hashed(
                            server.schedulerFlags().port()
                                    ? HashKey.SOURCE_AND_PORT
                                    : HashKey.SOURCE,
                            buckets(server, live, false));
            case DH -> new Picker.Hashed(HashKey.DESTINATION, buckets(server, live, true));
            case FO ->
                    new Picker.RoundRobin(
                            List.of(
                                    Collections.max(live, Comparator.comparingInt(Weighted::weight))
                                            .slot()));
            case LC, WLC, LBLC, LBLCR, SED, NQ, MH, OVF, TWOS ->
                    throw new IllegalArgumentException(
                            "nftables does not support " + server.scheduler());
        };
    }

    private static Picker weighted(List<Weighted> live) {
        int divisor = Buckets.weightGcd(live);
        long length = live.stream().mapToLong(Weighted::weight).sum() / divisor;
        if (length <= MAX_SEQUENCE_LENGTH) {
            return new Picker.RoundRobin(Buckets.roundRobinSequence(live));
        }
        return new Picker.WeightedRandom(
                live.stream().map(Weighted::slot).toList(),
                live.stream().map(server -> server.weight() / divisor).toList());
    }

    /** Returns the hash buckets. {@code equalWeights} is for dh, which ignores weights in IPVS. */
    private static List<Integer> buckets(
            VirtualServer server, List<Weighted> live, boolean equalWeights) {
        List<Weighted> all = new ArrayList<>();
        for (int i = 0; i < server.realServers().size(); i++) {
            int weight = server.realServers().get(i).weight();
            if (weight > 0) {
                all.add(new Weighted(i, equalWeights ? 1 : weight));
            }
        }
        List<Weighted> eligible =
                equalWeights
                        ? live.stream().map(one -> new Weighted(one.slot(), 1)).toList()
                        : live;
        boolean known = !all.isEmpty() && live.stream().allMatch(one -> contains(all, one.slot()));
        return Buckets.hashed(known ? all : eligible, eligible);
    }

    private static boolean contains(List<Weighted> all, int slot) {
        return all.stream().anyMatch(one -> one.slot() == slot);
    }
}
