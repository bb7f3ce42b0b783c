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

/** Tells the timeline what this node notices, does, and agrees on with others. Any thread. */
final class ClusterNews {

    /** A node that comes late applies what was agreed on before: that is no news. */
    private static final long OLD_MS = 5_000;

    /** Of a decision's summary, which may be as long as the cluster is large. */
    private static final int MAX_TEXT = 300;

    private static final Set<String> ADDRESSES = Set.of("IPaddr2", "IPaddr", "IPv6addr");

    private static final Logger LOG = LoggerFactory.getLogger(ClusterNews.class);

    private final EventSink sink;

    ClusterNews(EventSink sink) {
        this.sink = sink;
    }

    /**
     * A node is not heard any more. One that says goodbye is told by what the cluster agrees on.
     */
    void peerDown(String peer, DownCause cause, long silentNs) {
        String how =
                switch (cause) {
                    case SILENCE -> "";
                    case PROCESS_DEATH -> "its process died";
                    case GIVEN_UP -> "it does not take messages";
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

    /**
     * What was agreed on, or noticed by the controller. Operations are told by those who carry them
     * out.
     *
     * @param nowMs in milliseconds since 1970
     */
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

    /** What the kind of an event does not say already, in one line. */
    private static String more(ClusterEvent event) {
        return switch (event.kind()) {
            case NODE_UP, NODE_SUSPECT, LEADER -> "";
            default -> event.text().strip().replaceAll("\\s*\\n\\s*", "; ");
        };
    }

    /** An operation of a resource begins here. Looking at one changes nothing, and is no news. */
    void begins(OperationOrder order) {
        if (!order.operation().equals("monitor")) {
            sink.tell(EventKind.OPERATION_BEGUN, order.resource(), order.operation());
        }
    }

    /** It is done, or a resource that is looked at again and again is not what it should be. */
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

    /** The guard did what the daemon could not. */
    void guard(GuardReport.Stopped stopped) {
        guard(Duration.ZERO, stopped);
    }

    /** It did so after the death of the daemon before this one. */
    void guardBefore(GuardDiary diary) {
        try {
            for (GuardDiary.Entry entry : diary.take()) {
                if (entry.report() instanceof GuardReport.Stopped stopped) {
                    guard(Duration.ofMillis(System.currentTimeMillis() - entry.atMs()), stopped);
                }
            }
        } catch (IOException unreadable) {
            LOG.warn("what the guard did before is not known: {}", unreadable.toString());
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
