package io.aplomb.vip.vrrp.router;

/**
 * States of a virtual router (RFC 9568 section 6.4), with keepalived's names and FAULT state.
 *
 * <pre>
 *                   Startup                 Active down timer, or
 *   INITIALIZE ----------------> BACKUP <-------------------------> MASTER
 *     ^  ^  ^                     |  ^  better advert, handed over   |
 *     |  |  |      Shutdown       |  |                               |
 *     |  |  +---------------------+  |                               |
 *     |  |         Shutdown: priority 0, addresses removed           |
 *     |  +-----------------------------------------------------------+
 *     |                     |  ^ fault gone                          |
 *     | Shutdown            v  |                                     |
 *     +------------------- FAULT <-----------------------------------+
 *                                  fault: priority 0, addresses removed
 *
 *   Startup leads to FAULT if a fault exists, and to MASTER for the address owner.
 * </pre>
 */
public enum State {
    /** Not started, or waiting for the first result of a tracked item. */
    INITIALIZE,
    /** Monitors the Master and is ready to take over. Holds no addresses. */
    BACKUP,
    /** Holds the addresses and sends adverts. The RFC calls this the Active Router. */
    MASTER,
    /**
     * Unable to serve because the link, the source address, a tracked item or a sync group member
     * failed.
     */
    FAULT
}
