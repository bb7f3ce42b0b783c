package io.aplomb.vip.vrrp.router;

/** The timers of a virtual router. At most one of each kind runs. */
public enum Timer {
    /** BACKUP: no advert arrived from the Master in time (Active_Down_Timer). */
    MASTER_DOWN,
    /** MASTER: the next advert is due (Adver_Timer). */
    ADVERT,
    /** MASTER: the second burst of announcements after a takeover is due. */
    ANNOUNCE_AGAIN,
    /** MASTER: the second burst of announcements after a lower-priority advert is due. */
    ANNOUNCE_AFTER_LOWER,
    /** MASTER: the periodic refresh of the announcements is due. */
    ANNOUNCE_REFRESH
}
