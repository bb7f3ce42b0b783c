package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Service that the kernel load-balances: a {@code virtual_server} block.
 *
 * @param name as in the configuration: address and port, {@code fwmark N} or {@code group X}
 * @param services its one address or mark, or those of its group
 * @param onePacket {@code ops}: schedule every UDP packet separately
 * @param persistence null for none
 * @param sorryServer server that receives all connections while there is no quorum, or null
 * @param alpha whether real servers count as down until their checks have succeeded
 * @param omega whether shutdown runs the down scripts of the real servers and the quorum
 * @param suspendWithoutAddress {@code ha_suspend}: suspend checks while this machine does not hold
 *     the address
 * @param mail whether to send e-mail on quorum changes
 */
public record VirtualServer(
        String name,
        List<Service> services,
        Protocol protocol,
        Scheduler scheduler,
        SchedulerFlags schedulerFlags,
        Forwarding forwarding,
        boolean onePacket,
        @Nullable Persistence persistence,
        @Nullable SorryServer sorryServer,
        Quorum quorum,
        boolean alpha,
        boolean omega,
        boolean suspendWithoutAddress,
        boolean mail,
        List<RealServer> realServers,
        SourcePosition position) {

    public VirtualServer {
        services = List.copyOf(services);
        realServers = List.copyOf(realServers);
    }

    /**
     * Returns a copy in which the matching real servers count as down until their checks have
     * succeeded.
     */
    public VirtualServer withInitiallyDown(Predicate<RealServer> filter) {
        return with(
                scheduler,
                realServers.stream()
                        .map(real -> filter.test(real) ? real.initiallyDown() : real)
                        .toList());
    }

    /** Returns a copy with another scheduler. */
    public VirtualServer withScheduler(Scheduler other) {
        return with(other, realServers);
    }

    private VirtualServer with(Scheduler otherScheduler, List<RealServer> otherServers) {
        return new VirtualServer(
                name,
                services,
                protocol,
                otherScheduler,
                schedulerFlags,
                forwarding,
                onePacket,
                persistence,
                sorryServer,
                quorum,
                alpha,
                omega,
                suspendWithoutAddress,
                mail,
                otherServers,
                position);
    }

    /** Selector for the packets that belong to the virtual server. */
    public sealed interface Service {

        /** Port on an inclusive range of addresses. */
        record Addresses(IpAddress first, IpAddress last, int port) implements Service {}

        /** Packets with a firewall mark. */
        record Mark(long mark, boolean v6) implements Service {}
    }

    /** Transport protocol. Ignored for firewall marks. */
    public enum Protocol {
        TCP,
        UDP,
        SCTP
    }

    /** Scheduling algorithm, named as in ipvsadm(8). */
    public enum Scheduler {
        RR,
        WRR,
        LC,
        WLC,
        LBLC,
        LBLCR,
        SH,
        DH,
        SED,
        NQ,
        MH,
        FO,
        OVF,
        TWOS
    }

    /** Scheduler options. {@code port} and {@code fallback} apply to SH and MH. */
    public record SchedulerFlags(boolean port, boolean fallback) {}

    /** Method of forwarding packets to a real server. */
    public enum Forwarding {
        NAT,
        DR,
        TUN
    }

    /**
     * Persistence, which sends a client's connections to the same real server.
     *
     * @param maskBits prefix length by which clients are grouped
     */
    public record Persistence(long timeoutNs, int maskBits) {}

    /**
     * The {@code sorry_server} setting.
     *
     * @param inhibit whether it stays in the tables with weight 0 while unused
     */
    public record SorryServer(
            IpAddress address,
            int port,
            Forwarding forwarding,
            boolean inhibit,
            SourcePosition position) {}

    /**
     * Quorum of real servers. It is gained at a total weight of at least {@code weight +
     * hysteresis} and lost below {@code weight - hysteresis}.
     *
     * @param weight required total weight of the live real servers
     */
    public record Quorum(
            long weight, long hysteresis, @Nullable Script up, @Nullable Script down) {}
}
