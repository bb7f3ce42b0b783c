package io.aplomb.vip.model;

/**
 * Settings for announcing virtual addresses: gratuitous ARP for IPv4, unsolicited neighbour
 * advertisements for IPv6.
 *
 * @param masterRepeat number sent on becoming master
 * @param masterDelayNs delay before a second burst, or 0 for none
 * @param lowerPriorityRepeat number sent after receiving a lower-priority advert
 * @param lowerPriorityDelayNs delay before a second burst in that case, or 0 for none
 * @param refreshNs minimum interval between refreshes while master, or 0 for none
 * @param refreshRepeat number sent at each refresh
 */
public record Announcements(
        int masterRepeat,
        long masterDelayNs,
        int lowerPriorityRepeat,
        long lowerPriorityDelayNs,
        long refreshNs,
        int refreshRepeat) {}
