package io.aplomb.vip.lvs.plan;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.lvs.pool.Pool;
import io.aplomb.vip.lvs.pool.Pool.Target;
import io.aplomb.vip.model.VirtualServer;
import io.aplomb.vip.model.VirtualServer.Forwarding;
import java.util.ArrayList;
import java.util.List;

/** Translation of a virtual server into IPVS services, one per address or mark. */
public final class IpvsPlan {

    /** Maximum number of addresses in a range, since each becomes a separate IPVS service. */
    private static final int MAX_RANGE_SIZE = 65_536;

    private IpvsPlan() {}

    /** Returns the settings of the virtual server that IPVS does not support, if any. */
    public static List<UnsupportedSetting> refusals(VirtualServer server) {
        List<UnsupportedSetting> refusals = new ArrayList<>();
        for (Match match : Matches.of(server)) {
            if (match instanceof Match.Addresses range && size(range) > MAX_RANGE_SIZE) {
                refusals.add(
                        new UnsupportedSetting(
                                server.position(),
                                "virtual_server_group",
                                "IPVS needs a service for each address of %s-%s"
                                        .formatted(range.first(), range.last()),
                                "mark the packets in the packet filter and use fwmark"));
            }
        }
        return refusals;
    }

    private static long size(Match.Addresses range) {
        if (range.first().high() != range.last().high()) {
            return Long.MAX_VALUE;
        }
        long size = range.last().low() - range.first().low() + 1;
        return size <= 0 ? Long.MAX_VALUE : size;
    }

    /** Returns one entry per address and per mark. */
    public static List<IpvsEntry> entries(VirtualServer server, Pool pool) {
        List<IpvsEntry> entries = new ArrayList<>();
        for (Match match : Matches.of(server)) {
            switch (match) {
                case Match.Mark mark -> entries.add(entry(server, pool, mark));
                case Match.Addresses range -> {
                    for (long i = 0; i < size(range); i++) {
                        IpAddress first = range.first();
                        IpAddress address =
                                new IpAddress(first.v6(), first.high(), first.low() + i);
                        entries.add(
                                entry(
                                        server,
                                        pool,
                                        new Match.Addresses(
                                                range.protocol(), address, address, range.port())));
                    }
                }
            }
        }
        return entries;
    }

    private static IpvsEntry entry(VirtualServer server, Pool pool, Match match) {
        return new IpvsEntry(
                match,
                server.scheduler(),
                server.schedulerFlags(),
                server.onePacket(),
                server.persistence(),
                pool.targets().stream().map(target -> withPort(target, match)).toList());
    }

    /**
     * Resolves a server's port, which defaults to the service's. With firewall marks only NAT can
     * change the port; for other methods keepalived passes port 0.
     */
    private static Target withPort(Target target, Match match) {
        int port =
                switch (match) {
                    case Match.Addresses addresses ->
                            target.port() == 0 ? addresses.port() : target.port();
                    case Match.Mark _ -> target.forwarding() == Forwarding.NAT ? target.port() : 0;
                };
        return new Target(
                target.slot(),
                target.address(),
                port,
                target.forwarding(),
                target.weight(),
                target.failed(),
                target.upperThreshold(),
                target.lowerThreshold());
    }
}
