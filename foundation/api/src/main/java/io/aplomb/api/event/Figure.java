package io.aplomb.api.event;

/** What is measured of an event. */
public enum Figure {
    /** Milliseconds for which a peer had said nothing when it was believed dead. */
    SILENT_MS,
    /** Milliseconds without one good answer, as a client measured them. */
    OUTAGE_MS,
    /** Milliseconds that an operation took. */
    TOOK_MS,
    /** Requests in the time that an event tells of, good ones among them. */
    REQUESTS,
    /** Requests that were lost: the client got an error, or nothing. */
    FAILED,
    /** Requests that waited for a server to have room. */
    HELD,
    /** Connections to a server that were tried again. */
    RETRIED,
    /** Requests that went to another server than the one chosen first. */
    REDISPATCHED,
    /**
     * When the cluster agreed on it, in milliseconds since 1970: by this the same news from several
     * nodes is known to be one.
     */
    AGREED_MS,
    /** Events that could not be written down. */
    EVENTS_LOST
}
