package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.HelloMessage.Status;
import io.aplomb.balancer.routing.stick.StickTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Snapshot of the state of one peer, for {@code show peers}.
 *
 * @param connected whether the handshake succeeded and the connection is open
 * @param lastStatus result of the last handshake, or null before the first
 * @param lastHandshakeMs monotonic time of the last successful handshake
 * @param reconnectInMs time until the next connection attempt, or 0 if none is scheduled
 * @param heartbeatInMs time until the next heartbeat, if connected
 */
record PeerStatus(
        String name,
        boolean connected,
        String address,
        @Nullable Status lastStatus,
        long lastHandshakeMs,
        long reconnectInMs,
        long heartbeatInMs,
        Counts counts,
        List<Table> tables) {

    PeerStatus {
        tables = List.copyOf(tables);
    }

    /** Event counters since the section started. */
    record Counts(
            int heartbeatsSent,
            int heartbeatsReceived,
            int timeouts,
            int connectAttempts,
            int protocolErrors) {
        static final Counts NONE = new Counts(0, 0, 0, 0, 0);

        Counts withHeartbeatSent() {
            return new Counts(
                    heartbeatsSent + 1,
                    heartbeatsReceived,
                    timeouts,
                    connectAttempts,
                    protocolErrors);
        }

        Counts withHeartbeatReceived() {
            return new Counts(
                    heartbeatsSent,
                    heartbeatsReceived + 1,
                    timeouts,
                    connectAttempts,
                    protocolErrors);
        }

        Counts withTimeout() {
            return new Counts(
                    heartbeatsSent,
                    heartbeatsReceived,
                    timeouts + 1,
                    connectAttempts,
                    protocolErrors);
        }

        Counts withConnectAttempt() {
            return new Counts(
                    heartbeatsSent,
                    heartbeatsReceived,
                    timeouts,
                    connectAttempts + 1,
                    protocolErrors);
        }

        Counts withProtocolError() {
            return new Counts(
                    heartbeatsSent,
                    heartbeatsReceived,
                    timeouts,
                    connectAttempts,
                    protocolErrors + 1);
        }
    }

    /** Replication progress of one table, as update numbers. */
    record Table(
            StickTable table,
            int id,
            @Nullable TableDefinition remoteShape,
            long lastSent,
            long acknowledged,
            long lastReceived,
            long lastAckSent) {}
}
