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
 * The figures of a stream as its log line tells them (manual 8.2 to 8.5).
 *
 * <p>A response has two sizes: what is {@linkplain #written written} to the client, and what
 * HAProxy {@linkplain #count counts}, which is the message as it came, before rules and
 * compression, in {@link HtxSizes}. The dialect says which one is told.
 */
public final class StreamFigures implements LogFacts {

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

    /** What rules added to the head; negative if they took more away. */
    private int headGrowthBytes;

    private long bytesFromClient;
    private boolean heard;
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

    StreamFigures(Stream stream) {
        this.stream = stream;
    }

    void clear() {
        heard = false;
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

    /** The status sent to the client. */
    public void status(int code) {
        status = code;
    }

    /** The status the server sent. */
    public void serverStatus(int code) {
        serverStatus = code;
    }

    /** Bytes of a TCP session or a tunnel, which have one size. */
    public void addToClient(long bytes) {
        bytesToClient += bytes;
        countedBytes += bytes;
    }

    /** A part of a response has come, or was made here. */
    public void count(int bytes) {
        countedBytes += bytes;
    }

    public void countHead(HttpHead head) {
        lastHeadBytes = HtxSizes.ofHead(head);
        count(lastHeadBytes);
    }

    /**
     * The head that was counted last is through its rules: the line of {@code logasap} tells its
     * size now.
     */
    public void headEdited(HttpHead head) {
        headGrowthBytes = HtxSizes.ofHead(head) - lastHeadBytes;
    }

    /** That line is written; all else counts the head as it came. */
    public void loggedEarly() {
        headGrowthBytes = 0;
    }

    /** So much has come of a server's body, all in all. */
    public void countBody(long totalBytes) {
        countedBodyBytes = totalBytes;
    }

    /** Something came from the client that is not counted. */
    public void heard() {
        heard = true;
    }

    public boolean isHeard() {
        return heard;
    }

    public void addFromClient(long bytes) {
        bytesFromClient += bytes;
    }

    /** The next bytes {@linkplain #written written} are the final head, of this size. */
    public void headFollows(int headBytes) {
        bodyBytesToClient = -headBytes;
        unwrittenHeadBytes = headBytes;
    }

    /** Bytes of an HTTP response, as they go on the wire. */
    public void written(int bytes) {
        bytesToClient += bytes;
        bodyBytesToClient += bytes;
        unwrittenHeadBytes = 0;
    }

    @Override
    public long bodyBytesToClient() {
        return Math.max(0, bodyBytesToClient);
    }

    /** One more connection attempt. */
    public void retried() {
        retries++;
    }

    public void redispatched(boolean changed) {
        redispatched = changed;
    }

    /** The line is written before the end of the data. */
    public void early(boolean isEarly) {
        early = isEarly;
    }

    /** What the response is compressed with; empty for nothing, null where nothing ever is. */
    public void compression(@Nullable String algorithm) {
        compression = algorithm;
    }

    @Nullable String compression() {
        return compression;
    }

    /** The statistics page answers. */
    public void statistics() {
        service = STATISTICS;
    }

    /** The exporter for Prometheus answers. */
    public void metrics() {
        service = METRICS;
    }

    /**
     * It left the queue of a server, or of the backend.
     *
     * @param position how many left that queue towards a server while it waited, itself included
     */
    public void queued(boolean inServer, int position) {
        if (inServer) {
            serverQueue += position;
        } else {
            backendQueue += position;
        }
    }

    /** It has a slot of a server. */
    public void onServer() {
        leftOnServer = -1;
    }

    /** It gave its slot of the server back, where so many were left before the next one came. */
    public void leftServer(int othersThere) {
        leftOnServer = othersThere;
    }

    /** Number of this request since the start. */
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
        return stream.world().processConnections();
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

    /** Which line of its frontend the stream's log line is, from 0. */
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
