package io.aplomb.sites.model;

import io.aplomb.sites.model.SiteEvent.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The committed state of a site that is linked to another. Each site has its own. Immutable.
 *
 * @param ticket the latest one that this site knows
 * @param alerts the alerts about a lasting condition that have been sent, and still apply
 * @param history the latest events, oldest first
 */
public record Pairing(
        Link link,
        Ticket ticket,
        Progress progress,
        Configuration configuration,
        Set<Kind> alerts,
        Writes writes,
        List<SiteEvent> history) {

    /** The history is part of every commit, so it is short. */
    private static final int MAX_HISTORY = 50;

    /** Copies the collections. */
    public Pairing {
        alerts = Set.copyOf(alerts);
        history = List.copyOf(history);
    }

    /** Returns the state of a site that has just been linked. The main site is active. */
    public static Pairing create(Link link, long nowMs) {
        String holder = (link.main() ? link.local() : link.peer()).name();
        return new Pairing(
                link,
                new Ticket(1, 0, holder, true, Optional.empty()),
                Progress.of(link.main() ? Step.ACTIVE : Step.STANDBY),
                new Configuration(Optional.empty(), List.of(), Map.of()),
                Set.of(),
                Writes.NONE,
                List.of(
                        new SiteEvent(
                                1, nowMs, Kind.CONFIGURED, "linked to " + link.peer().name())));
    }

    /** Returns the name of this site. */
    public String name() {
        return link.local().name();
    }

    /** Returns the name of the other site. */
    public String peerName() {
        return link.peer().name();
    }

    /** Returns the step of this site. */
    public Step step() {
        return progress.step();
    }

    /** Returns the ticket of the next epoch that belongs to one of the two sites. */
    public Ticket nextTicket(String holder, boolean lossless, Optional<Lease> lease) {
        boolean odd = link.main() == holder.equals(name());
        long epoch = ticket.epoch() + ((ticket.epoch() % 2 == 1) == odd ? 2 : 1);
        return new Ticket(epoch, 0, holder, lossless, lease);
    }

    /**
     * Returns a number that no earlier switchover or suspension has had, if an event is added with
     * it.
     */
    public long nextAttempt() {
        return history.getLast().number() + 1;
    }

    /** Returns a copy with other machines. */
    public Pairing withSites(Site local, Site peer) {
        Link changed = new Link(link.identity(), link.main(), local, peer);
        return new Pairing(changed, ticket, progress, configuration, alerts, writes, history);
    }

    /** Returns a copy with another ticket. */
    public Pairing with(Ticket changed) {
        return new Pairing(link, changed, progress, configuration, alerts, writes, history);
    }

    /** Returns a copy at another step. */
    public Pairing with(Progress changed) {
        return new Pairing(link, ticket, changed, configuration, alerts, writes, history);
    }

    /** Returns a copy with other settings. */
    public Pairing with(Configuration changed) {
        return new Pairing(link, ticket, progress, changed, alerts, writes, history);
    }

    /** Returns a copy with another record of the writes. */
    public Pairing with(Writes changed) {
        return new Pairing(link, ticket, progress, configuration, alerts, changed, history);
    }

    /** Returns a copy in which an alert applies or not. */
    public Pairing withAlert(Kind alert, boolean applies) {
        Set<Kind> all = new HashSet<>(alerts);
        boolean _ = applies ? all.add(alert) : all.remove(alert);
        return new Pairing(link, ticket, progress, configuration, all, writes, history);
    }

    /** Returns a copy with one more event. */
    public Pairing withEvent(long nowMs, Kind kind, String text) {
        List<SiteEvent> all = new ArrayList<>(history);
        all.add(new SiteEvent(nextAttempt(), nowMs, kind, text));
        if (all.size() > MAX_HISTORY) {
            all.remove(lastDrill().equals(Optional.of(all.getFirst())) ? 1 : 0);
        }
        return new Pairing(link, ticket, progress, configuration, alerts, writes, all);
    }

    /** Returns a copy with the result of a drill. */
    public Pairing withDrill(long nowMs, boolean passed, String text) {
        return withAlert(Kind.DRILL, !passed).withEvent(nowMs, Kind.DRILL, text);
    }

    /** Returns whether this site's last drill has failed. */
    public boolean hasFailedDrill() {
        return alerts.contains(Kind.DRILL);
    }

    /** Returns the result of this site's last drill, which the history always keeps. */
    public Optional<SiteEvent> lastDrill() {
        return history.reversed().stream().filter(event -> event.kind() == Kind.DRILL).findFirst();
    }
}
