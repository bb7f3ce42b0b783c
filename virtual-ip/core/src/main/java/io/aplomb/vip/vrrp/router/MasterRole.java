package io.aplomb.vip.vrrp.router;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.vrrp.wire.Advert;
import io.aplomb.vip.vrrp.wire.Vrrp;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Behaviour of a router in the MASTER state: sends adverts, holds and announces the addresses, and
 * responds to lower-priority Masters.
 */
final class MasterRole {

    private final Consumer<Effect> out;
    private final Timers timers;
    private final Counters counters;
    private final SplitBrainDetector splitBrainDetector = new SplitBrainDetector();

    MasterRole(Consumer<Effect> out, Timers timers, Counters counters) {
        this.out = out;
        this.timers = timers;
        this.counters = counters;
    }

    /** Takes over the addresses (RFC 9568 section 6.4.2). */
    void enter(LocalRouter self, long nowNs) {
        splitBrainDetector.reset();
        counters.count(RouterCounter.BECAME_MASTER);
        // Send the advert first, so that the former Master removes the addresses before they are
        // announced.
        sendAdvert(self);
        out.accept(new Effect.AddAddresses(self.config().allAddresses(), self.accepts()));
        GarpOptions announcing = self.config().garp();
        announce(self, announcing.masterRepeat());
        timers.set(Timer.ADVERT, nowNs + self.intervalNs());
        if (announcing.masterDelayNs() > 0) {
            timers.set(Timer.ANNOUNCE_AGAIN, nowNs + announcing.masterDelayNs());
        }
        if (announcing.refreshNs() > 0) {
            timers.set(Timer.ANNOUNCE_REFRESH, nowNs + announcing.refreshNs());
        }
    }

    /**
     * Releases the addresses and stops the timers. Sends a priority 0 advert if requested and if a
     * source address exists.
     */
    void leave(LocalRouter self, boolean resign) {
        counters.count(RouterCounter.LEFT_MASTER);
        timers.cancelAll();
        if (resign && self.source() != null) {
            counters.count(RouterCounter.RESIGNATIONS_SENT);
            send(self, Vrrp.PRIORITY_RESIGN);
        }
        out.accept(new Effect.RemoveAddresses(self.config().allAddresses()));
    }

    /** Sends an advert with the current priority, without changing the advert timer. */
    void sendAdvert(LocalRouter self) {
        send(self, self.priority());
    }

    /** Sends the periodic advert that was due at {@code dueNs} and schedules the next. */
    void advertise(LocalRouter self, long dueNs, long nowNs) {
        long nextNs = dueNs + self.intervalNs();
        if (nextNs <= nowNs) {
            counters.count(RouterCounter.LATE_ADVERTS);
            report(Incident.LATE_ADVERT, self.requireSource(), self.priority());
            nextNs = nowNs + self.intervalNs();
        }
        sendAdvert(self);
        timers.set(Timer.ADVERT, nextNs);
    }

    /** Responds to a priority 0 advert from another Master (RFC 9568 section 6.4.3). */
    void onResignation(LocalRouter self, long nowNs) {
        sendAdvert(self);
        timers.set(Timer.ADVERT, nowNs + self.intervalNs());
    }

    /**
     * Responds to an advert from a lower-priority Master (RFC 9568 section 6.4.3, and section 1.2,
     * change 5).
     */
    void onLowerPriorityAdvert(
            LocalRouter self, Advert advert, IpAddress sender, long sinceNs, long nowNs) {
        counters.count(RouterCounter.LOWER_MASTER_HEARD);
        ElectionOptions election = self.config().election();
        long silenceNs = election.downAdverts() * advert.interval().ns();
        if (splitBrainDetector.startsEpisode(
                nowNs, nowNs - sinceNs, self.intervalNs(), silenceNs)) {
            counters.count(RouterCounter.SPLIT_BRAINS);
            report(Incident.SPLIT_BRAIN, sender, advert.priority());
        }
        if (!election.lowerPriorityNoAdvert()) {
            sendAdvert(self);
        }
        repairCaches(self, nowNs);
        out.accept(new Effect.NotifyLowerMaster(sender, advert.priority()));
    }

    /** Announces the addresses again to override the announcements of a lower-priority Master. */
    void repairCaches(LocalRouter self, long nowNs) {
        GarpOptions announcing = self.config().garp();
        if (announcing.lowerPriorityRepeat() == 0) {
            return;
        }
        announce(self, announcing.lowerPriorityRepeat());
        if (announcing.lowerPriorityDelayNs() > 0) {
            timers.set(Timer.ANNOUNCE_AFTER_LOWER, nowNs + announcing.lowerPriorityDelayNs());
        }
    }

    void announceAgain(LocalRouter self) {
        announce(self, self.config().garp().masterRepeat());
    }

    void announceAfterLower(LocalRouter self) {
        announce(self, self.config().garp().lowerPriorityRepeat());
    }

    void refreshAnnouncements(LocalRouter self, long nowNs) {
        GarpOptions announcing = self.config().garp();
        announce(self, announcing.refreshRepeat());
        timers.set(Timer.ANNOUNCE_REFRESH, nowNs + announcing.refreshNs());
    }

    /** Adds back addresses that were removed externally. */
    void restore(LocalRouter self, List<VirtualAddress> lost) {
        List<VirtualAddress> ours = new ArrayList<>(self.config().allAddresses());
        ours.retainAll(lost);
        if (!ours.isEmpty()) {
            out.accept(new Effect.AddAddresses(List.copyOf(ours), self.accepts()));
            out.accept(new Effect.Announce(List.copyOf(ours), 1));
        }
    }

    /** Applies the differences between the former and the new configuration. */
    void reload(LocalRouter former, LocalRouter self, long nowNs) {
        List<VirtualAddress> removed = new ArrayList<>(former.config().allAddresses());
        removed.removeAll(self.config().allAddresses());
        if (!removed.isEmpty()) {
            out.accept(new Effect.RemoveAddresses(List.copyOf(removed)));
        }
        List<VirtualAddress> added = new ArrayList<>(self.config().allAddresses());
        added.removeAll(former.config().allAddresses());
        if (!added.isEmpty() || former.accepts() != self.accepts()) {
            out.accept(new Effect.AddAddresses(self.config().allAddresses(), self.accepts()));
        }
        if (!added.isEmpty()) {
            out.accept(new Effect.Announce(List.copyOf(added), 1));
        }
        timers.set(
                Timer.ADVERT, Math.min(timers.deadlineNs(Timer.ADVERT), nowNs + self.intervalNs()));
        long refreshNs = self.config().garp().refreshNs();
        if (refreshNs == 0) {
            timers.cancel(Timer.ANNOUNCE_REFRESH);
        } else if (refreshNs != former.config().garp().refreshNs()) {
            timers.set(Timer.ANNOUNCE_REFRESH, nowNs + refreshNs);
        }
    }

    private void send(LocalRouter self, int priority) {
        counters.count(RouterCounter.ADVERTS_SENT);
        out.accept(new Effect.SendAdvert(self.config().advert(priority), self.requireSource()));
    }

    private void announce(LocalRouter self, int repeat) {
        if (repeat > 0 && !self.config().allAddresses().isEmpty()) {
            out.accept(new Effect.Announce(self.config().allAddresses(), repeat));
        }
    }

    private void report(Incident incident, IpAddress sender, int priority) {
        out.accept(new Effect.Report(incident, sender, priority));
    }
}
