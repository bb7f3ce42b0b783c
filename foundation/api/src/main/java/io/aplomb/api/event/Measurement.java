package io.aplomb.api.event;

/** A quantity measured for an event. */
public enum Measurement {
    /** Milliseconds for which a peer had been silent when it was declared dead. */
    SILENT_MS,
    /** Milliseconds without a successful response, as measured by a client. */
    OUTAGE_MS,
    /** Milliseconds that an operation took. */
    TOOK_MS,
    /** Requests in the period that the event covers, including successful ones. */
    REQUESTS,
    /** Failed requests: the client received an error or no response. */
    FAILED,
    /** Requests that were queued until a server had capacity. */
    HELD,
    /** Server connections that were retried. */
    RETRIED,
    /** Requests that were redispatched to another server. */
    REDISPATCHED,
    /** Database sessions that were attached to a new primary. */
    SESSIONS_MOVED,
    /** Database sessions that could not be moved, and were closed. */
    SESSIONS_CLOSED,
    /**
     * The time at which the cluster agreed on the event, in epoch milliseconds. Identifies
     * duplicate reports from several nodes.
     */
    AGREED_MS,
    /** Events that could not be written. */
    EVENTS_LOST
}
