package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.Greeting.Status;
import io.aplomb.balancer.routing.stick.StickTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Snapshot of the state of one peer, for {@code show peers}. @param connected whether the handshake succeeded and the connection is open @param lastStatus result of the last handshake, or null before the first @param greetedMs monotonic time of the last successful handshake @param callsInMs time until the next connection attempt, or 0 if none is scheduled @param beatsInMs time until the next heartbeat, if connected */
record PeerStatus(
        String name,
        boolean connected,
        String address,
        @Nullable Status lastStatus,
        long greetedMs,
        long callsInMs,
        long beatsInMs,
        Counts counts,
        List<Table> tables) {

    PeerStatus {
        tables = List.copyOf(tables);
    }

    /** Event counters since the section started. */
    record Counts(int heartbeatsSaid, int heartbeatsHeard, int silences, int calls, int faults) {
        static final Counts NONE = new Counts(0, 0, 0, 0, 0);

        Counts heartbeatSaid() {
            return new Counts(heartbeatsSaid + 1, heartbeatsHeard, silences, calls, faults);
        }

        Counts heartbeatHeard() {
            return new Counts(heartbeatsSaid, heartbeatsHeard + 1, silences, calls, faults);
        }

        Counts silence() {
            return new Counts(heartbeatsSaid, heartbeatsHeard, silences + 1, calls, faults);
        }

        Counts call() {
            return new Counts(heartbeatsSaid, heartbeatsHeard, silences, calls + 1, faults);
        }

        Counts fault() {
            return new Counts(heartbeatsSaid, heartbeatsHeard, silences, calls, faults + 1);
        }
    }

    /** Replication progress of one table, as update numbers. */
    record Table(
            StickTable table,
            int id,
            @Nullable TableShape theirs,
            long told,
            long acknowledged,
            long heard,
            long heardSaid) {}
}
