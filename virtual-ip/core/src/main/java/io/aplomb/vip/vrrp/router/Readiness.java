package io.aplomb.vip.vrrp.router;

/** Readiness of a router to take part in the election, from best to worst. */
enum Readiness {
    READY,
    /** A tracked item has not yet produced its first result. */
    WAITING,
    FAULTY;

    Readiness worse(Readiness other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
