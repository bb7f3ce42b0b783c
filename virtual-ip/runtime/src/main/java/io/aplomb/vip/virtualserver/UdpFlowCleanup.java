package io.aplomb.vip.virtualserver;

import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.ConntrackTable;
import io.aplomb.linux.netlink.Flow;
import io.aplomb.vip.lvs.plan.Balancer;
import io.aplomb.vip.lvs.plan.Balancer.Destination;
import io.aplomb.vip.lvs.plan.Match;
import io.aplomb.vip.model.VirtualServer.Protocol;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cleanup of the connection tracking entries for UDP clients of removed servers. The kernel treats
 * UDP packets between two ports as one connection until they pause for minutes, so a busy client
 * would stay with a dead server indefinitely. Deleting its entry sends the next packet to another
 * server. TCP connections are left alone: they end by themselves, and continue while their server
 * responds.
 */
final class UdpFlowCleanup {

    private static final Logger LOG = LoggerFactory.getLogger(UdpFlowCleanup.class);

    private final List<Removal> removals = new ArrayList<>();

    /** Servers removed from one service. */
    private record Removal(Match match, List<Destination> removed) {

        boolean matches(Flow flow) {
            return flow.protocol() == Match.number(Protocol.UDP)
                    && isAddressed(flow)
                    && removed.stream().anyMatch(server -> isServedBy(flow, server));
        }

        private boolean isAddressed(Flow flow) {
            return switch (match) {
                case Match.Mark _ -> true;
                case Match.Addresses to ->
                        flow.destination().compareTo(to.first()) >= 0
                                && flow.destination().compareTo(to.last()) <= 0
                                && (to.port() == 0 || flow.destinationPort() == to.port());
            };
        }

        private static boolean isServedBy(Flow flow, Destination server) {
            return flow.replySource().equals(server.address())
                    && (server.port() == 0 || flow.replySourcePort() == server.port());
        }
    }

    /**
     * Records the servers that a change removes.
     *
     * @param before null for a new service
     */
    void add(@Nullable Balancer before, Balancer after) {
        boolean udp =
                switch (after.match()) {
                    case Match.Mark _ -> true;
                    case Match.Addresses to -> to.protocol() == Protocol.UDP;
                };
        if (before == null || !udp) {
            return;
        }
        List<Destination> removed =
                before.destinations().stream()
                        .filter(server -> !after.destinations().contains(server))
                        .toList();
        if (!removed.isEmpty()) {
            removals.add(new Removal(after.match(), removed));
        }
    }

    /**
     * Deletes the entries after the change. If that fails, the clients only move after their next
     * pause.
     */
    void deleteFlows() {
        if (removals.isEmpty()) {
            return;
        }
        try (ConntrackTable flows = ConntrackTable.open()) {
            for (boolean v6 : new boolean[] {false, true}) {
                List<Removal> own =
                        removals.stream().filter(each -> each.match().v6() == v6).toList();
                if (!own.isEmpty()) {
                    int count =
                            flows.delete(
                                    v6, flow -> own.stream().anyMatch(each -> each.matches(flow)));
                    LOG.debug("deleted connection tracking entries of {} UDP clients", count);
                }
            }
        } catch (SystemCallException e) {
            LOG.warn("cannot move UDP clients away from removed servers: {}", e.getMessage());
        }
    }
}
