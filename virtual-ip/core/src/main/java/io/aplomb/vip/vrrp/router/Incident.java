package io.aplomb.vip.vrrp.router;

/** Abnormal condition to report to the operator. */
public enum Incident {
    /**
     * Two Masters exist: a lower-priority router still sends adverts although it should have
     * received ours by now. Reported once per episode.
     */
    SPLIT_BRAIN,
    /** Two routers have priority 255; the one with the lower address yields. */
    OWNER_CONFLICT,
    /** An advert has this router's priority and source address, so no rule breaks the tie. */
    SAME_ADDRESS,
    /** An advert was sent more than one interval late because the machine was busy or suspended. */
    LATE_ADVERT
}
