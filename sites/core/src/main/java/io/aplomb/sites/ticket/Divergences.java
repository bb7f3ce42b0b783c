package io.aplomb.sites.ticket;

import io.aplomb.sites.model.Divergence;
import io.aplomb.sites.model.Divergence.State;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.SiteEvent.Kind;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.model.Writes;
import java.util.Map;
import java.util.Optional;

/**
 * The transitions that record when both sites have written, and where the data is that was set
 * aside. Times are in milliseconds since 1970. Pure.
 *
 * <p>A site that writes while the other is silent commits the time now and then, so that it knows
 * the end of the period even after a loss of power. When it is superseded, it compares that time
 * with the other's takeover. Both sites merge the records of each report, in any order.
 */
public final class Divergences {

    /** The silence from which the time is committed, and the first interval. */
    private static final long MIN_INTERVAL_MS = 2_000;

    /**
     * The interval is a tenth of the silence up to this limit, since a site may be off for weeks.
     */
    static final long MAX_INTERVAL_MS = 10_000;

    private Divergences() {}

    /** Returns the state of a site that has a valid lease, with the time if that is due. */
    static Pairing stampedIfDue(Pairing site, long silentMs, long nowMs) {
        long intervalMs = Math.clamp(silentMs / 10, MIN_INTERVAL_MS, MAX_INTERVAL_MS);
        return silentMs >= MIN_INTERVAL_MS
                        && Math.abs(nowMs - site.writes().untilMs()) >= intervalMs
                ? stamped(site, nowMs)
                : site;
    }

    /** Returns the state with the time, if the site accepts writes in its step. */
    static Pairing stamped(Pairing site, long nowMs) {
        return site.step().mayWrite() && site.step() != Step.FREEZING
                ? site.with(
                        site.writes()
                                .withPeriod(site.writes().epoch(), site.writes().sinceMs(), nowMs))
                : site;
    }

    /** Returns the state with a new record for the ticket that the site is about to lose. */
    static Pairing opened(Pairing site, long nowMs) {
        Writes writes = site.writes();
        return site.with(
                writes.with(
                        new Divergence(
                                site.name(),
                                site.ticket().epoch(),
                                nowMs,
                                writes.sinceMs(),
                                writes.untilMs(),
                                State.UNDATED,
                                Map.of())));
    }

    /** Returns the state after the other site's report of the same ticket. */
    static Pairing merged(Pairing site, Situation.Peer peer, long nowMs) {
        Pairing next = site;
        for (Divergence each : site.writes().divergences()) {
            if (each.state() == State.UNDATED) {
                // A ticket that was issued may have been replaced before it arrived.
                boolean tookOver = peer.writes().epoch() > each.epoch();
                next =
                        updated(
                                next,
                                each.dated(tookOver ? peer.writes().sinceMs() : each.untilMs()),
                                nowMs);
            }
        }
        for (Divergence theirs : peer.writes().divergences()) {
            if (theirs.state() != State.UNDATED) {
                Divergence own = next.writes().find(theirs.epoch()).orElse(theirs);
                next = updated(next, own.merged(theirs.state(), theirs.places()), nowMs);
            }
        }
        return next;
    }

    /**
     * Returns the last state of a site that has unlinked the other, after an answer of that site.
     * If that has a later ticket, an administrator has made it active by hand, and it goes on
     * writing.
     */
    public static Pairing answered(Pairing former, Situation.Peer peer, long nowMs) {
        if (peer.ticket().equals(former.ticket())) {
            return merged(former, peer, nowMs);
        }
        if (!peer.ticket().supersedes(former.ticket())
                || former.alerts().contains(Kind.BOTH_WROTE)) {
            return former;
        }
        return former.withAlert(Kind.BOTH_WROTE, true)
                .withEvent(
                        nowMs,
                        Kind.BOTH_WROTE,
                        "%s has been made active in epoch %d, so both sites accept writes"
                                .formatted(former.peerName(), peer.ticket().epoch()));
    }

    /** Returns the record to which the data belongs that this site sets aside now, if any. */
    public static Optional<Divergence> current(Pairing site) {
        return site.writes().divergences().reversed().stream()
                .filter(each -> each.site().equals(site.name()))
                .findFirst()
                .filter(each -> each.state() != State.UNDATED)
                .filter(each -> each.foundAtMs() >= site.writes().sinceMs())
                .filter(_ -> !site.step().holdsTicket());
    }

    /**
     * Returns the state with further places of the {@linkplain #current current} record.
     *
     * @param places see {@link Divergence#places}
     */
    public static Pairing withPlaces(Pairing site, Map<String, String> places, long nowMs) {
        return current(site)
                .map(each -> updated(site, each.merged(each.state(), places), nowMs))
                .orElse(site);
    }

    /** Returns the state after an administrator has acknowledged all that this site reports. */
    public static Pairing acknowledged(Pairing site, long nowMs) {
        Pairing next = site;
        for (Divergence each : site.writes().unacknowledged()) {
            next = updated(next, each.merged(State.ACKNOWLEDGED, Map.of()), nowMs);
        }
        return next;
    }

    /** Replaces a record, and adds an event for each fact that is new at this site. */
    private static Pairing updated(Pairing site, Divergence now, long nowMs) {
        Pairing next = site.with(site.writes().with(now));
        if (next.equals(site)) {
            return site;
        }
        Optional<Divergence> before = site.writes().find(now.epoch());
        if (now.isConcurrent() && before.filter(Divergence::isConcurrent).isEmpty()) {

            next =
                    next.withEvent(
                            nowMs,
                            Kind.BOTH_WROTE,
                            "%s; %s has writes that the other site lacks"
                                    .formatted(now.periodText(), now.site()));
        }
        for (String key : now.places().keySet()) {
            if (before.filter(each -> each.places().containsKey(key)).isEmpty()) {
                String period = now.isConcurrent() ? now.periodText() + "; " : "";
                next = next.withEvent(nowMs, Kind.SET_ASIDE, period + now.placeText(key));
            }
        }
        return now.state() == State.ACKNOWLEDGED
                        && before.filter(each -> each.state() == State.ACKNOWLEDGED).isEmpty()
                ? next.withEvent(nowMs, Kind.ACKNOWLEDGED, now.periodText())
                : next;
    }
}
