package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.Greeting.Status;
import io.aplomb.balancer.routing.stick.StickTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How things stand with one peer, for {@code show peers}.
 *
 * @param connected the greeting went well and the connection is there
 * @param lastStatus what became of the last greeting, null before the first
 * @param greetedMs when that was, on the monotonic clock
 * @param callsInMs until the next attempt, 0 if none is planned
 * @param beatsInMs until the next heartbeat, if connected
 */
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

    /** What happened since the section began. */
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

    /** How far a table is told and heard, in numbers of changes. */
    record Table(
            StickTable table,
            int id,
            @Nullable TableShape theirs,
            long told,
            long acknowledged,
            long heard,
            long heardSaid) {}
}
