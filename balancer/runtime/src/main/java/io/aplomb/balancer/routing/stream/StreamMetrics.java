package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.LogFacts;
import io.aplomb.balancer.model.CookiePersistence;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.http.Dialect;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HtxSizes;
import org.jspecify.annotations.Nullable;

/**
 * Metrics of a stream for its log line (manual 8.2 to 8.5). Confined to one event loop.
 *
 * <p>A response has two sizes: the bytes {@linkplain #written written} to the client, and the bytes
 * that HAProxy {@linkplain #count counts}, which are the {@link HtxSizes} of the message as
 * received, before rules and compression. The dialect selects which one is reported.
 */
public final class StreamMetrics implements LogFacts {

    private static final String NO_SERVER = "<NOSRV>";
    private static final String STATISTICS = "<STATS>";
    private static final String METRICS = "<PROMEX>";
    private static final String CACHE = "<CACHE>";

    private final Stream stream;
    private int status = -1;
    private int serverStatus = -1;
    private long bytesToClient;
    private int unwrittenHeadBytes;
    private long countedBytes;
    private long countedBodyBytes;
    private int lastHeadBytes;

    /** Bytes that rules added to the head; negative if they shortened it. */
    private int headGrowthBytes;

    private long bytesFromClient;
    private boolean clientSentData;
    private int retries;
    private boolean redispatched;
    private boolean early;
    private @Nullable String service;
    private long serverQueue;
    private long backendQueue;
    private int leftOnServer = -1;
    private long requestNumber;
    private long frontendLogNumber;

    /** Negative until the final head has been written. */
    private long bodyBytesToClient = Long.MIN_VALUE;

    private @Nullable String compression;

    StreamMetrics(Stream stream) {
        this.stream = stream;
    }

    void clear() {
        clientSentData = false;
        status = -1;
        serverStatus = -1;
        bytesToClient = 0;
        unwrittenHeadBytes = 0;
        countedBytes = 0;
        countedBodyBytes = 0;
        headGrowthBytes = 0;
        bytesFromClient = 0;
        retries = 0;
        redispatched = false;
        early = false;
        service = null;
        serverQueue = 0;
        backendQueue = 0;
        leftOnServer = -1;
        requestNumber = 0;
        frontendLogNumber = 0;
        bodyBytesToClient = Long.MIN_VALUE;
        compression = null;
    }

    /** Sets the status sent to the client. */
    public void status(int code) {
        status = code;
    }

    /** Sets the status that the server sent. */
    public void serverStatus(int code) {
        serverStatus = code;
    }

    /** Adds bytes of a TCP session or tunnel, for which both sizes are equal. */
    public void addToClient(long bytes) {
        bytesToClient += bytes;
        countedBytes += bytes;
    }

    /** Counts part of a received or locally generated response. */
    public void count(int bytes) {
        countedBytes += bytes;
    }

    public void countHead(HttpHead head) {
        lastHeadBytes = HtxSizes.ofHead(head);
        count(lastHeadBytes);
    }

    /**
     * Records the size of the last counted head after the rules, which the {@code logasap} line
     * reports.
     */
    public void headEdited(HttpHead head) {
        headGrowthBytes = HtxSizes.ofHead(head) - lastHeadBytes;
    }

    /** Reverts to the head's received size once the {@code logasap} line is written. */
    public void loggedEarly() {
        headGrowthBytes = 0;
    }

    /** Sets the total size of the server's body so far. */
    public void countBody(long totalBytes) {
        countedBodyBytes = totalBytes;
    }

    long serverBodyBytes() {
        return countedBodyBytes;
    }

    /** Records that the client sent data that is not counted. */
    public void markClientData() {
        clientSentData = true;
    }

    public boolean hasClientData() {
        return clientSentData;
    }

    public void addFromClient(long bytes) {
        bytesFromClient += bytes;
    }

    /**
     * Declares that the next bytes {@linkplain #written written} are the final head, of this size.
     */
    public void headFollows(int headBytes) {
        bodyBytesToClient = -headBytes;
        unwrittenHeadBytes = headBytes;
    }

    /** Counts the wire bytes of an HTTP response. */
    public void written(int bytes) {
        bytesToClient += bytes;
        bodyBytesToClient += bytes;
        unwrittenHeadBytes = 0;
    }

    @Override
    public long bodyBytesToClient() {
        return Math.max(0, bodyBytesToClient);
    }

    /** Counts one retry. */
    public void retried() {
        retries++;
    }

    public void redispatched(boolean changed) {
        redispatched = changed;
    }

    /** Sets whether the log line is written before the transfer ends. */
    public void early(boolean isEarly) {
        early = isEarly;
    }

    /**
     * Sets the compression algorithm: empty if this response is not compressed, null if compression
     * is not configured.
     */
    public void compression(@Nullable String algorithm) {
        compression = algorithm;
    }

    @Nullable String compression() {
        return compression;
    }

    /** Records that the statistics page serves the request. */
    public void servedByStatistics() {
        service = STATISTICS;
    }

    /** Records that the Prometheus exporter serves the request. */
    public void servedByExporter() {
        service = METRICS;
    }

    /**
     * Records that the stream left a server or backend queue.
     *
     * @param position the number of requests dispatched from that queue while it waited, including
     *     itself
     */
    public void queued(boolean inServer, int position) {
        if (inServer) {
            serverQueue += position;
        } else {
            backendQueue += position;
        }
    }

    /** Records that the stream holds a server slot. */
    public void onServer() {
        leftOnServer = -1;
    }

    /**
     * Records that the stream released its server slot, and how many other connections the server
     * had then.
     */
    public void leftServer(int otherConnections) {
        leftOnServer = otherConnections;
    }

    /** Sets the request's sequence number since startup. */
    public void requestNumber(long number) {
        requestNumber = number;
    }

    private boolean http() {
        return stream.frontendConfig().mode() == Proxy.Mode.HTTP;
    }

    @Override
    public long acceptDateUs() {
        return stream.timers().acceptWallUs();
    }

    @Override
    public long requestDateUs() {
        return stream.timers().requestWallUs();
    }

    @Override
    public long handshakeMs() {
        return stream.timers().handshakeMs();
    }

    @Override
    public long idleMs() {
        return stream.timers().idleMs();
    }

    @Override
    public long requestMs() {
        return stream.timers().requestMs();
    }

    @Override
    public long queueMs() {
        return stream.timers().queueMs();
    }

    @Override
    public long connectMs() {
        return stream.timers().connectMs();
    }

    @Override
    public long responseMs() {
        return stream.timers().responseMs();
    }

    @Override
    public long dataMs() {
        return stream.timers().dataMs(http(), stream.monotonicNs());
    }

    @Override
    public long activeMs() {
        return stream.timers().activeMs(stream.monotonicNs());
    }

    @Override
    public long totalMs() {
        return stream.timers().totalMs(stream.monotonicNs());
    }

    @Override
    public long userMs() {
        return stream.timers().userMs(stream.monotonicNs());
    }

    @Override
    public boolean early() {
        return early;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public int serverStatus() {
        return serverStatus;
    }

    @Override
    public long bytesToClient() {
        if (stream.requestBuffer().dialect() == Dialect.HAPROXY) {
            return countedBytes + countedBodyBytes + headGrowthBytes;
        }
        return bytesToClient + unwrittenHeadBytes;
    }

    @Override
    public long bytesFromClient() {
        return bytesFromClient;
    }

    @Override
    public String terminationState() {
        BackendRuntime backend = stream.backend();
        CookiePersistence cookie = backend == null ? null : backend.part().cookie();
        return stream.termination()
                .text(
                        cookie != null
                                && (cookie.mode() != CookiePersistence.Mode.PASSIVE
                                        || cookie.indirect()));
    }

    @Override
    public int retries() {
        return retries;
    }

    @Override
    public boolean redispatched() {
        return redispatched;
    }

    @Override
    public long processConnections() {
        return stream.environment().processConnections();
    }

    @Override
    public long frontendConnections() {
        return stream.frontendRuntime().connections();
    }

    @Override
    public long backendConnections() {
        BackendRuntime backend = stream.backendRuntime();
        return backend == null ? 0 : backend.connections();
    }

    @Override
    public long serverConnections() {
        ServerRuntime server = stream.serverRuntime();
        if (server == null) {
            return 0;
        }
        return leftOnServer >= 0 ? leftOnServer : server.connections();
    }

    @Override
    public long serverQueue() {
        return serverQueue;
    }

    @Override
    public long backendQueue() {
        return backendQueue;
    }

    @Override
    public long requestCounter() {
        return requestNumber;
    }

    /** Sets the zero-based number of this log line within its frontend. */
    public void loggedAs(long number) {
        frontendLogNumber = number;
    }

    @Override
    public long frontendLogCounter() {
        return frontendLogNumber;
    }

    @Override
    public @Nullable String backendName() {
        BackendRuntime backend = stream.backendRuntime();
        return backend == null ? null : backend.name();
    }

    @Override
    public String serverName() {
        if (service != null) {
            return service;
        }
        if (stream.ruleState().answeringCache() != null) {
            return CACHE;
        }
        ServerRuntime server = stream.serverRuntime();
        return server == null ? NO_SERVER : server.name();
    }

    @Override
    public @Nullable String requestCookie() {
        return stream.captures().requestCookie();
    }

    @Override
    public @Nullable String responseCookie() {
        return stream.captures().responseCookie();
    }
}
