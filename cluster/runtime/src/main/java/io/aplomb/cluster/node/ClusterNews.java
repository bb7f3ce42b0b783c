package io.aplomb.cluster.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventSink;
import io.aplomb.api.event.Figure;
import io.aplomb.cluster.controller.ClusterEvent;
import io.aplomb.cluster.controller.OperationOrder;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.heartbeat.DownCause;
import io.aplomb.cluster.watchdog.GuardDiary;
import io.aplomb.cluster.watchdog.GuardReport;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Emits timeline events for what this node observes, executes and commits. Thread-safe. */
final class ClusterNews {

    /** Events older than this are not emitted, because they come from a node replaying the log to catch up. */
    private static final long OLD_MS = 5_000;

    /** Maximum text length. The summary of a decision grows with the size of the cluster. */
    private static final int MAX_TEXT = 300;

    private static final Set<String> ADDRESSES = Set.of("IPaddr2", "IPaddr", "IPv6addr");

    private static final Logger LOG = LoggerFactory.getLogger(ClusterNews.class);

    private final EventSink sink;

    ClusterNews(EventSink sink) {
        this.sink = sink;
    }

    /** Reports that a peer is down. A peer that leaves gracefully is reported through the replicated state instead. */
    void peerDown(String peer, DownCause cause, long silentNs) {
        String how =
                switch (cause) {
                    case SILENCE -> "";
                    case PROCESS_DEATH -> "its process died";
                    case GIVEN_UP -> "it does not accept messages";
                    case GOODBYE, REMOVED -> null;
                };
        if (how != null) {
            long silentMs = TimeUnit.NANOSECONDS.toMillis(silentNs);
            sink.tell(EventKind.PEER_LOST, peer, how, Map.of(Figure.SILENT_MS, silentMs));
        }
    }

    void link(String peer, int link, boolean works) {
        sink.tell(works ? EventKind.LINK_BACK : EventKind.LINK_LOST, peer, "link " + link);
    }

    /** Reports an event that was committed or that the controller observed. Operations are reported by the node that executes them. @param nowMs milliseconds since the epoch */
    void event(ClusterEvent event, long nowMs) {
        EventKind kind =
                switch (event.kind()) {
                    case NODE_UP -> EventKind.NODE_UP;
                    case NODE_SUSPECT -> EventKind.NODE_SUSPECT;
                    case NODE_LOST -> EventKind.NODE_LOST;
                    case NODE_LEFT -> EventKind.NODE_LEFT;
                    case LEADER -> EventKind.LEADER;
                    case LEASE_LAPSED -> EventKind.LEASE_LAPSED;
                    case FENCED -> EventKind.FENCED;
                    case FENCING_FAILED -> EventKind.FENCING_FAILED;
                    case DECISION -> EventKind.DECISION;
                    case DEGRADED -> EventKind.DEGRADED;
                    case CONFIGURATION, MEMBERSHIP -> EventKind.CONFIGURATION;
                    case OPERATION, OPERATION_FAILED, ATTRIBUTE -> null;
                };
        if (kind != null && nowMs - event.wallMs() < OLD_MS) {
            String words = more(event);
            sink.tell(
                    kind,
                    event.node(),
                    words.substring(0, Math.min(words.length(), MAX_TEXT)),
                    Map.of(Figure.AGREED_MS, event.wallMs()));
        }
    }

    /** Returns, as one line, the details that the event kind does not already convey. */
    private static String more(ClusterEvent event) {
        return switch (event.kind()) {
            case NODE_UP, NODE_SUSPECT, LEADER -> "";
            default -> event.text().strip().replaceAll("\\s*\\n\\s*", "; ");
        };
    }

    /** Reports the start of a resource operation on this node. Monitors change nothing and are not reported. */
    void begins(OperationOrder order) {
        if (!order.operation().equals("monitor")) {
            sink.tell(EventKind.OPERATION_BEGUN, order.resource(), order.operation());
        }
    }

    /** Reports a completed operation or a failed recurring monitor. */
    void ended(OperationResult result) {
        OperationOrder order = result.order();
        boolean looked = order.operation().equals("monitor");
        Map<Figure, Long> figures = Map.of(Figure.TOOK_MS, result.executedMs());
        if (result.status() == OperationResult.Status.CANCELLED || order.isProbe()) {
            return;
        }
        if (!result.succeeded()) {
            String why = result.exitReason().isEmpty() ? "rc " + result.rc() : result.exitReason();
            sink.tell(
                    EventKind.RESOURCE_FAILED,
                    order.resource(),
                    order.operation() + ": " + why,
                    figures);
        } else if (!looked) {
            boolean address =
                    order.operation().equals("start") && ADDRESSES.contains(order.agent().type());
            sink.tell(EventKind.OPERATION_DONE, order.resource(), order.operation(), figures);
            if (address) {
                String ip = order.parameters().getOrDefault("ip", "");
                sink.tell(EventKind.ADDRESS_HELD, order.resource(), ip);
            }
        }
    }

    /** Reports that the lease watchdog stopped a resource. */
    void guard(GuardReport.Stopped stopped) {
        guard(Duration.ZERO, stopped);
    }

    /** Reports the resources that the lease watchdog stopped after the previous daemon died. */
    void guardBefore(GuardDiary diary) {
        try {
            for (GuardDiary.Entry entry : diary.take()) {
                if (entry.report() instanceof GuardReport.Stopped stopped) {
                    guard(Duration.ofMillis(System.currentTimeMillis() - entry.atMs()), stopped);
                }
            }
        } catch (IOException unreadable) {
            LOG.warn("cannot read the lease watchdog's log: {}", unreadable.toString());
        }
    }

    private void guard(Duration ago, GuardReport.Stopped stopped) {
        sink.tellOf(
                ago,
                EventKind.GUARD_STOPPED,
                stopped.id(),
                stopped.rc() == 0 ? "" : "rc " + stopped.rc(),
                Map.of(Figure.TOOK_MS, stopped.ms()));
    }
}
