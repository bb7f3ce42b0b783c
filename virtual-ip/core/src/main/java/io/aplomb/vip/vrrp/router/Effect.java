package io.aplomb.vip.vrrp.router;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.vrrp.wire.Advert;
import java.util.List;

/**
 * Action that the state machine asks its caller to perform, in the order returned. Effects are
 * idempotent. If one fails, for example because the link is down, the caller logs it and does not
 * retry.
 */
public sealed interface Effect {

    /** Sends an advert to the multicast group or to each peer. */
    record SendAdvert(Advert advert, IpAddress source) implements Effect {}

    /**
     * Adds the addresses to their interfaces.
     *
     * @param accept whether this machine accepts packets for them (Accept_Mode, RFC 9568 section
     *     6.1); if false, all except neighbour discovery are dropped
     */
    record AddAddresses(List<VirtualAddress> addresses, boolean accept) implements Effect {}

    /** Removes the addresses if they are present. */
    record RemoveAddresses(List<VirtualAddress> addresses) implements Effect {}

    /**
     * Announces the addresses by gratuitous ARP (IPv4) or unsolicited neighbour advertisement
     * (IPv6).
     *
     * @param repeat number of announcements per address, at least 1
     */
    record Announce(List<VirtualAddress> addresses, int repeat) implements Effect {}

    /** Joins the multicast group. */
    record JoinGroup(IpAddress group) implements Effect {}

    /** Leaves the multicast group. */
    record LeaveGroup(IpAddress group) implements Effect {}

    /** Schedules an {@link Event.TimerExpired}, replacing any running timer of the same kind. */
    record SetTimer(Timer timer, long atNs) implements Effect {}

    /** Cancels a timer. */
    record CancelTimer(Timer timer) implements Effect {}

    /**
     * Runs {@code notify_master}, {@code notify_backup} or {@code notify_fault}, and {@code
     * notify}.
     */
    record Notify(State from, State to, int priority) implements Effect {}

    /** Runs {@code notify_stop}. */
    record NotifyStop(State from, int priority) implements Effect {}

    /** Runs {@code notify_master_rx_lower_pri}. */
    record NotifyLowerMaster(IpAddress sender, int priority) implements Effect {}

    /** Writes to the FIFOs if {@code notify_priority_changes} is set. */
    record NotifyPriority(State state, int from, int to) implements Effect {}

    /**
     * Logs an incident, which has already been counted.
     *
     * @param sender the sender of the advert concerned, or this router's address if no advert was
     *     received
     */
    record Report(Incident incident, IpAddress sender, int priority) implements Effect {}
}
