package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.PeersSection.Peer;
import io.aplomb.balancer.routing.peers.HelloMessage.Status;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Formatter for {@code show peers} in HAProxy's format (management guide 9.3). Identity hashes
 * replace memory addresses. The dictionary and the task fields that have no counterpart here are
 * omitted.
 */
final class PeersText {

    private static final String NEVER = "<NEVER>";

    /** Flags of a section that needs no resync from a previous process or from a peer. */
    private static final int RESYNC_FINISHED = 0x3;

    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss", Locale.ENGLISH);

    private PeersText() {}

    /** Formats the named section, or all sections if none is named. */
    static String of(Collection<PeerGroup> groups, List<String> arguments) {
        boolean option =
                !arguments.isEmpty() && List.of("dict", "-").contains(arguments.getFirst());
        List<String> names = arguments.subList(option ? 1 : 0, arguments.size());
        StringBuilder out = new StringBuilder();
        for (PeerGroup group : groups) {
            if (names.isEmpty() || names.getFirst().equals(group.section().name())) {
                append(out, group);
            }
        }
        return out.isEmpty() && !names.isEmpty() ? "No such peers\n" : out.toString();
    }

    private static void append(StringBuilder out, PeerGroup group) {
        out.append(
                "%s: [%s] id=%s disabled=0 flags=0x%x resync_timeout=%s\n"
                        .formatted(
                                identity(group),
                                DATE.format(ZonedDateTime.now(ZoneId.systemDefault())),
                                group.section().name(),
                                group.isComplete() ? RESYNC_FINISHED : 0,
                                duration(group.resyncEndsInMs())));
        for (Peer peer : group.section().peers().reversed()) {
            PeerStatus status =
                    group.statuses().stream()
                            .filter(each -> each.name().equals(peer.name()))
                            .findFirst()
                            .orElseGet(() -> group.initialStatus(peer));
            out.append("  ").append(identity(peer)).append(": ");
            append(out, status, peer.name().equals(group.section().localPeer()), group.nowMs());
            out.append("        shared tables:\n");
            status.tables().reversed().forEach(table -> append(out, table));
        }
    }

    private static void append(StringBuilder out, PeerStatus status, boolean local, long nowMs) {
        Status last = status.lastStatus();
        out.append(
                "id=%s(%s,%s) addr=%s last_status=%s last_hdshk=%s\n"
                        .formatted(
                                status.name(),
                                local ? "local" : "remote",
                                status.connected() ? "active" : "inactive",
                                status.address(),
                                last == null ? "NONE" : last.label(),
                                status.lastHandshakeMs() == 0
                                        ? NEVER
                                        : duration(nowMs - status.lastHandshakeMs())));
        out.append(
                "        reconnect=%s heartbeat=%s"
                        .formatted(
                                local || status.connected()
                                        ? NEVER
                                        : duration(status.reconnectInMs()),
                                status.connected() ? duration(status.heartbeatInMs()) : NEVER));
        PeerStatus.Counts counts = status.counts();
        // A resync is confirmed as soon as it ends.
        out.append(
                " confirm=0 tx_hbt=%d rx_hbt=%d no_hbt=%d new_conn=%d proto_err=%d\n"
                        .formatted(
                                counts.heartbeatsSent(),
                                counts.heartbeatsReceived(),
                                counts.timeouts(),
                                counts.connectAttempts(),
                                counts.protocolErrors()));
        out.append("        flags=0x0").append(status.connected() ? " state=EST\n" : "\n");
    }

    private static void append(StringBuilder out, PeerStatus.Table link) {
        TableDefinition remoteShape = link.remoteShape();
        out.append(
                "          %s local_id=%d remote_id=%d flags=0x0 remote_data=0x%x\n"
                        .formatted(
                                identity(link.table()),
                                link.id(),
                                remoteShape == null ? 0 : remoteShape.id(),
                                remoteShape == null ? 0 : remoteShape.dataTypes()));
        out.append(
                "              last_acked=%d last_pushed=%d last_get=%d"
                        .formatted(link.lastAckSent(), link.lastSent(), link.lastReceived()));
        // A resync always starts with the first entry.
        out.append(" teaching_origin=0 update=%d\n".formatted(link.acknowledged()));
        long latest = link.table().latestChange();
        out.append(
                "              table:%s id=%s update=%d localupdate=%d\n"
                        .formatted(identity(link.table()), link.table().name(), latest, latest));
    }

    private static String identity(Object object) {
        return "0x%012x".formatted(System.identityHashCode(object));
    }

    private static String duration(long durationMs) {
        return durationMs < 0 ? "<PAST>" : TimeUnit.MILLISECONDS.toSeconds(durationMs) + "s";
    }
}
