package io.aplomb.vip.vrrp.router;

/** Event counters of a virtual router. */
public enum RouterCounter {
    ADVERTS_SENT,
    ADVERTS_RECEIVED,
    /** Adverts sent with priority 0. */
    RESIGNATIONS_SENT,
    /** Adverts received with priority 0. */
    RESIGNATIONS_RECEIVED,
    BECAME_MASTER,
    LEFT_MASTER,
    FAULTS,
    /** Lower-priority adverts received as Master. */
    LOWER_MASTER_HEARD,
    /** Higher-priority adverts received as Master, which made this router yield. */
    HIGHER_MASTER_HEARD,
    /** Detected episodes with two Masters; see {@link Incident#SPLIT_BRAIN}. */
    SPLIT_BRAINS,
    LATE_ADVERTS
}
