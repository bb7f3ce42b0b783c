package io.aplomb.sites.ticket;

import io.aplomb.base.RefusedException;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Progress;
import io.aplomb.sites.model.SiteEvent;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.model.Ticket;
import java.util.Map;
import java.util.Optional;

/** The transitions that an administrator requests, and a site's message to the arbitrator. Pure. */
public final class Requests {

    private Requests() {}

    /**
     * Begins to give the ticket to the other site. It changes nothing if that has the ticket, or if
     * a move that is at least as urgent is under way, so it may be repeated.
     *
     * @param lossless whether that first receives everything
     */
    public static Pairing handOver(Pairing site, boolean lossless, long nowMs)
            throws RefusedException {
        if (!site.step().holdsTicket()
                || (site.step().isHandingOver() && (lossless || !site.progress().lossless()))) {
            return site;
        }
        if (lossless && !site.step().runsApplication()) {
            throw new RefusedException(
                    "%s is %s, not active".formatted(site.name(), site.step().label()));
        }
        Step first = site.step().runsApplication() ? Step.STOPPING : Step.FREEZING;
        return site.with(new Progress(first, site.nextAttempt(), lossless, Map.of()))
                .withEvent(
                        nowMs,
                        SiteEvent.Kind.SWITCHOVER_STARTED,
                        "to " + site.peerName() + (lossless ? "" : ", without waiting for it"));
    }

    /** Begins to wait for the end of the other site's lease. */
    public static Pairing claim(Pairing site) throws RefusedException {
        if (site.step().holdsTicket() || site.ticket().lease().isEmpty()) {
            throw new RefusedException(
                    "%s has no lease that could expire".formatted(site.peerName()));
        }
        return site.step() == Step.CLAIMING || site.step() == Step.REQUESTING
                ? site
                : site.with(Progress.of(Step.CLAIMING));
    }

    /**
     * Takes the ticket by hand, because the administrator has confirmed that the other site is off.
     *
     * @param epoch the one in which the administrator has seen the loss
     */
    public static Pairing force(Pairing site, long epoch, long nowMs) throws RefusedException {
        if (site.step().mayWrite() || site.ticket().epoch() != epoch) {
            throw new RefusedException("the ticket has moved meanwhile; see: aplomb site status");
        }
        Ticket ticket = site.nextTicket(site.name(), false, Optional.empty());
        return site.step() == Step.SUSPENDED
                ? site.with(ticket)
                        .with(
                                site.writes()
                                        .withPeriod(
                                                ticket.epoch(),
                                                site.writes().sinceMs(),
                                                site.writes().untilMs()))
                        .with(site.progress().then(Step.ACTIVATING))
                        .withEvent(
                                nowMs,
                                SiteEvent.Kind.GRANTED,
                                "resumes in epoch %d, without an answer from %s"
                                        .formatted(ticket.epoch(), site.peerName()))
                : Decisions.learned(site, ticket, false, nowMs);
    }

    /**
     * Returns the request with which the holder ends its lease while the other site is silent. An
     * arbitrator that accepts it grants no claim from then on. The holder must enforce the lease
     * until the answer shows that ticket.
     */
    public static Arbiter.Request endLease(Pairing site) throws RefusedException {
        if (site.step() != Step.ACTIVE || site.ticket().lease().isEmpty()) {
            throw new RefusedException("%s holds no lease".formatted(site.name()));
        }
        return new Arbiter.Request(
                site.name(), site.ticket().revised(Optional.empty()), Optional.empty(), 0);
    }

    /** Returns what a site sends to the arbitrator: a renewal, a question or a claim. */
    public static Arbiter.Request toArbitrator(Pairing site) {
        Optional<Ticket> claim =
                site.step() == Step.REQUESTING
                        ? Optional.of(site.nextTicket(site.name(), false, site.ticket().lease()))
                        : Optional.empty();
        return new Arbiter.Request(site.name(), site.ticket(), claim, site.progress().attempt());
    }
}
