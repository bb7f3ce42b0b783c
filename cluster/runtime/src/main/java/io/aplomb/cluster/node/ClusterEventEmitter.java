package io.aplomb.cluster.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventSink;
import io.aplomb.api.event.Measurement;
import io.aplomb.cluster.controller.ClusterEvent;
import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.watchdog.LeaseWatchdogLog;
import io.aplomb.cluster.watchdog.WatchdogReport;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Emits timeline events for what this node observes, executes and commits. Thread-safe. */
final class ClusterEventEmitter {

    /**
     * Events older than this are not emitted, because they come from a node replaying the log to
     * catch up.
     */
    private static final long MAX_AGE_MS = 5_000;

    /** Maximum text length. The summary of a decision grows with the size of the cluster. */
    private static final int MAX_TEXT = 300;

    private static final Set<String> ADDRESSES = Set.of("IPaddr2", "IPaddr", "IPv6addr");

    private static final Logger LOG = LoggerFactory.getLogger(ClusterEventEmitter.class);

    private final EventSink sink;

    ClusterEventEmitter(EventSink sink) {
        this.sink = sink;
    }

    /** Reports that a peer has stopped answering heartbeats. */
    void peerLost(String peer, long silentMs) {
        sink.emit(EventKind.PEER_LOST, peer, "", Map.of(Measurement.SILENT_MS, silentMs));
    }

    void link(String peer, int link, boolean works) {
        sink.emit(works ? EventKind.LINK_BACK : EventKind.LINK_LOST, peer, "link " + link);
    }

    /**
     * Reports an event that was committed or that the controller observed. Operations are reported
     * by the node that executes them.
     *
     * @param nowMs milliseconds since the epoch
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
                    case NODE_RESUMED, OPERATION, OPERATION_FAILED, ATTRIBUTE -> null;
                };
        if (kind != null && nowMs - event.wallMs() < MAX_AGE_MS) {
            String text = details(event);
            sink.emit(
                    kind,
                    event.node(),
                    text.substring(0, Math.min(text.length(), MAX_TEXT)),
                    Map.of(Measurement.AGREED_MS, event.wallMs()));
        }
    }

    /** Returns, as one line, the details that the event kind does not already convey. */
    private static String details(ClusterEvent event) {
        return switch (event.kind()) {
            case NODE_UP, NODE_SUSPECT, LEADER -> "";
            default -> event.text().strip().replaceAll("\\s*\\n\\s*", "; ");
        };
    }

    /**
     * Reports the start of a resource operation on this node. Monitors change nothing and are not
     * reported.
     */
    void operationStarted(OperationRequest request) {
        if (!request.operation().equals("monitor")) {
            sink.emit(EventKind.OPERATION_BEGUN, request.resource(), request.operation());
        }
    }

    /** Reports a completed operation or a failed recurring monitor. */
    void operationFinished(OperationResult result) {
        OperationRequest request = result.request();
        boolean isMonitor = request.operation().equals("monitor");
        Map<Measurement, Long> measurements = Map.of(Measurement.TOOK_MS, result.executedMs());
        if (result.status() == OperationResult.Status.CANCELLED || request.isProbe()) {
            return;
        }
        if (!result.succeeded()) {
            String reason =
                    result.exitReason().isEmpty() ? "rc " + result.rc() : result.exitReason();
            sink.emit(
                    EventKind.RESOURCE_FAILED,
                    request.resource(),
                    request.operation() + ": " + reason,
                    measurements);
        } else if (!isMonitor) {
            boolean address =
                    request.operation().equals("start")
                            && ADDRESSES.contains(request.agent().type());
            sink.emit(
                    EventKind.OPERATION_DONE,
                    request.resource(),
                    request.operation(),
                    measurements);
            if (address) {
                String ip = request.parameters().getOrDefault("ip", "");
                sink.emit(EventKind.ADDRESS_HELD, request.resource(), ip);
            }
        }
    }

    /** Reports that the lease watchdog stopped a resource. */
    void watchdogStopped(WatchdogReport.Stopped stopped) {
        watchdogStopped(Duration.ZERO, stopped);
    }

    /** Reports the resources that the lease watchdog stopped while no daemon was attached. */
    void replayWatchdogLog(LeaseWatchdogLog reportLog) {
        try {
            for (LeaseWatchdogLog.Entry entry : reportLog.drain()) {
                if (entry.report() instanceof WatchdogReport.Stopped stopped) {
                    watchdogStopped(
                            Duration.ofMillis(System.currentTimeMillis() - entry.atMs()), stopped);
                }
            }
        } catch (IOException unreadable) {
            LOG.warn("cannot read the lease watchdog's log: {}", unreadable.toString());
        }
    }

    private void watchdogStopped(Duration ago, WatchdogReport.Stopped stopped) {
        sink.emitPast(
                ago,
                EventKind.GUARD_STOPPED,
                stopped.id(),
                stopped.rc() == 0 ? "" : "rc " + stopped.rc(),
                Map.of(Measurement.TOOK_MS, stopped.ms()));
    }
}
