package io.aplomb.sites.ticket;

import io.aplomb.sites.model.Arbitration;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Progress;
import io.aplomb.sites.model.Ticket;
import io.aplomb.sites.model.Writes;
import java.util.Map;
import java.util.Optional;

/**
 * The observations from which a site's next step follows. Immutable.
 *
 * @param peer the other site's last report, unless that is more than a few seconds old
 * @param silentMs the age of that report, or else the time for which this node has tried to get one
 * @param arbitrator the arbitrator's last answer, unless that is old or predates the current step
 * @param stepAgeMs how long this node has seen the current {@link Progress}
 * @param done whether the work of the current step is complete at this site
 * @param drained the final position of each database, if this site has all that the other wrote
 *     before it froze in the attempt that {@code peer} shows
 * @param complete whether this site has a usable copy of all of the other's data
 */
public record Situation(
        LeaseState lease,
        Optional<Peer> peer,
        long silentMs,
        Optional<Arbiter.Answer> arbitrator,
        long stepAgeMs,
        boolean done,
        Optional<Map<String, Long>> drained,
        boolean complete) {

    /** The other site's committed state. */
    public record Peer(
            Ticket ticket, Progress progress, Optional<Arbitration> arbitration, Writes writes) {

        /** Returns the part of a site's state that the other needs. */
        public static Peer of(Pairing site) {
            return new Peer(
                    site.ticket(),
                    site.progress(),
                    site.configuration().arbitration(),
                    site.writes());
        }
    }
}
