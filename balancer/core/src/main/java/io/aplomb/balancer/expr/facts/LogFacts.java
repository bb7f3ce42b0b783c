package io.aplomb.balancer.expr.facts;

import org.jspecify.annotations.Nullable;

/**
 * Data about one stream for its log line (manual chapter 8). Durations are in milliseconds, and -1
 * if the event did not occur (section 8.4).
 */
public interface LogFacts {

    /** Returns the time at which the connection was accepted, in microseconds since the epoch. */
    long acceptDateUs();

    /**
     * Returns the time at which the first request byte arrived, in microseconds since the epoch.
     */
    long requestDateUs();

    /** Returns Th, the time spent in handshakes. */
    long handshakeMs();

    /** Returns Ti, the idle time before the request. */
    long idleMs();

    /** Returns TR, the time to receive the complete request head. */
    long requestMs();

    /** Returns Tw, the time spent in queues. */
    long queueMs();

    /** Returns Tc, the time to connect to the server. */
    long connectMs();

    /** Returns Tr, the time until the server's response head is complete. */
    long responseMs();

    /** Returns Td, the data transfer time. */
    long dataMs();

    /** Returns Ta, the total active time of the request. */
    long activeMs();

    /** Returns Tt, the time from accept to the end of the stream. */
    long totalMs();

    /** Returns Tu, the total time as seen by the user, without idle time. */
    long userMs();

    /** Returns whether the line is written before the end ({@code option logasap}). */
    boolean early();

    /** Returns the status sent to the client, or -1 if none. */
    int status();

    /** Returns the status the server sent, or -1 if none. */
    int serverStatus();

    /** Returns Tq = Th + Ti + TR, or -1 if the request was incomplete. */
    default long queryMs() {
        return requestMs() < 0
                ? -1
                : Math.max(0, handshakeMs()) + Math.max(0, idleMs()) + requestMs();
    }

    /** Returns the number of bytes sent to the client. */
    long bytesToClient();

    /** Returns the number of bytes sent after the final response head, including chunk framing. */
    long bodyBytesToClient();

    /** Returns the number of bytes received from the client. */
    long bytesFromClient();

    /**
     * Returns the four-character termination state, including the cookie flags, such as {@code
     * ----} (section 8.5).
     */
    String terminationState();

    /** Returns the number of connection retries. */
    int retries();

    /** Returns whether the stream was redispatched to another server. */
    boolean redispatched();

    /** Returns actconn, the process's connection count. */
    long processConnections();

    /** Returns feconn, the frontend's connection count. */
    long frontendConnections();

    /** Returns beconn, the backend's stream count. */
    long backendConnections();

    /** Returns srv_conn, the server's connection count. */
    long serverConnections();

    /** Returns the position in the server's queue. */
    long serverQueue();

    /** Returns the position in the backend's queue. */
    long backendQueue();

    /** Returns the sequence number of this request since the process started. */
    long requestCounter();

    /** Returns the number of lines that the frontend has logged. */
    long frontendLogCounter();

    /**
     * Returns the backend's name, or null if none was selected. The log then shows the frontend's
     * name.
     */
    @Nullable String backendName();

    /** Returns the server's name, or a placeholder such as {@code <NOSRV>} or {@code <STATS>}. */
    String serverName();

    /** Returns the captured request cookie, or null if none. */
    @Nullable String requestCookie();

    /** Returns the captured response cookie, or null if none. */
    @Nullable String responseCookie();
}
