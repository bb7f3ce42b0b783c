package io.aplomb.balancer.routing.reply;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.Cause;
import io.aplomb.balancer.routing.stream.Termination.Phase;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRuntime;

/**
 * Failures in the data path, each with its response status, its termination state in the log
 * (manual 8.5), and the counters it affects.
 */
public enum ErrorKind {
    /** The request's head is not valid HTTP. */
    BAD_REQUEST(400, Cause.PROXY, Phase.REQUEST, Side.CLIENT),
    /** The request head did not arrive within {@code timeout http-request}. */
    REQUEST_TIMEOUT(408, Cause.CLIENT_TIMEOUT, Phase.REQUEST, Side.CLIENT),
    /** The client closed before its request was complete. */
    REQUEST_ABORTED(400, Cause.CLIENT_ABORT, Phase.REQUEST, Side.CLIENT),
    /** The body that a rule waits for did not arrive in time. */
    BODY_WAIT_TIMEOUT(408, Cause.CLIENT_TIMEOUT, Phase.REQUEST, Side.CLIENT),
    /** The client stopped sending the request body. */
    BODY_TIMEOUT(408, Cause.CLIENT_TIMEOUT, Phase.DATA, Side.CLIENT),
    /** The request body is malformed, for example a chunk has the wrong size. */
    BAD_REQUEST_BODY(400, Cause.PROXY, Phase.HEADERS, Side.CLIENT),
    /** The request's body is longer than {@code set-max-body} allows. */
    BODY_TOO_LARGE(413, Cause.PROXY, Phase.REQUEST, Side.CLIENT),
    /** The backend's circuit breaker refuses the request. */
    CIRCUIT_OPEN(503, Cause.PROXY, Phase.CONNECT, Side.NONE),
    /** No backend for the request. */
    NO_BACKEND(503, Cause.SERVER_ABORT, Phase.CONNECT, Side.NONE),
    /** The backend has no usable server. */
    NO_SERVER(503, Cause.SERVER_ABORT, Phase.CONNECT, Side.CONNECT),
    /** The request waited in a queue longer than {@code timeout queue}. */
    QUEUE_TIMEOUT(503, Cause.SERVER_TIMEOUT, Phase.QUEUE, Side.CONNECT),
    /** The server already has {@code maxqueue} requests waiting. */
    QUEUE_FULL(503, Cause.SERVER_ABORT, Phase.QUEUE, Side.CONNECT),
    /** The client disconnected while the request was queued. */
    QUEUE_ABORTED(-1, Cause.CLIENT_ABORT, Phase.QUEUE, Side.CLIENT_GONE),
    /** All connection attempts were refused or reset. */
    CONNECT_FAILED(503, Cause.SERVER_ABORT, Phase.CONNECT, Side.CONNECT),
    /** All connection attempts took longer than {@code timeout connect}. */
    CONNECT_TIMEOUT(503, Cause.SERVER_TIMEOUT, Phase.CONNECT, Side.CONNECT),
    /** The client disconnected while the proxy was connecting to the server. */
    CONNECT_ABORTED(-1, Cause.CLIENT_ABORT, Phase.CONNECT, Side.CLIENT_GONE),
    /** No port, memory or descriptor for the connection. */
    RESOURCE(503, Cause.RESOURCE, Phase.CONNECT, Side.CONNECT),
    /** The server closed before a complete response head. */
    EMPTY_RESPONSE(502, Cause.SERVER_ABORT, Phase.HEADERS, Side.SERVER),
    /** The server's response is not valid HTTP. */
    BAD_RESPONSE(502, Cause.PROXY, Phase.HEADERS, Side.SERVER),
    /** The response head did not arrive within {@code timeout server}. */
    RESPONSE_TIMEOUT(504, Cause.SERVER_TIMEOUT, Phase.HEADERS, Side.SERVER),
    /** The response body that a rule waits for did not arrive in time. */
    RESPONSE_WAIT_TIMEOUT(504, Cause.SERVER_TIMEOUT, Phase.REQUEST, Side.SERVER),
    /** The client disconnected while waiting for the response. */
    RESPONSE_ABORTED(400, Cause.CLIENT_ABORT, Phase.HEADERS, Side.CLIENT_GONE),
    /** The client disconnected during the transfer. */
    CLIENT_ABORTED(-1, Cause.CLIENT_ABORT, Phase.DATA, Side.CLIENT_GONE),
    /** The server closed in the middle of the response's body. */
    SERVER_ABORTED(-1, Cause.SERVER_ABORT, Phase.DATA, Side.SERVER_GONE),
    /** The response's body is not valid. */
    BAD_RESPONSE_BODY(-1, Cause.SERVER_ABORT, Phase.DATA, Side.SERVER),
    /** The client read no data for {@code timeout client}. */
    CLIENT_TIMEOUT(-1, Cause.CLIENT_TIMEOUT, Phase.DATA, Side.CLIENT_GONE),
    /** The server sent no data for {@code timeout server}. */
    SERVER_TIMEOUT(-1, Cause.SERVER_TIMEOUT, Phase.DATA, Side.SERVER_GONE),
    /** {@code on-marked-down shutdown-sessions}. */
    SERVER_WENT_DOWN(-1, Cause.DOWN, Phase.NONE, Side.NONE),
    /** {@code on-marked-up shutdown-backup-sessions}. */
    SERVER_CAME_UP(-1, Cause.UP, Phase.NONE, Side.NONE),
    /** {@code shutdown session}. */
    KILLED(-1, Cause.KILLED, Phase.NONE, Side.NONE),
    /** The path is not a valid script name for a FastCGI application. */
    NO_SCRIPT(400, Cause.PROXY, Phase.REQUEST, Side.CLIENT),
    /** A bug or a limit of the proxy itself. */
    INTERNAL(500, Cause.INTERNAL, Phase.REQUEST, Side.PROXY);

    private final int status;
    private final Cause cause;
    private final Phase phase;
    private final Side side;

    /** Origin of the failure, which selects the counters. */
    private enum Side {
        CLIENT,
        CLIENT_GONE,
        CONNECT,
        SERVER,
        SERVER_GONE,
        PROXY,
        NONE
    }

    ErrorKind(int status, Cause cause, Phase phase, Side side) {
        this.status = status;
        this.cause = cause;
        this.phase = phase;
        this.side = side;
    }

    /** Returns the response status, or -1 if no response can be sent. */
    public int status() {
        return status;
    }

    /**
     * Records the termination state and counters. An earlier failure of the stream remains the one
     * logged.
     */
    public void record(Stream stream) {
        stream.termination().end(cause, phase);
        switch (side) {
            case CLIENT -> {
                stream.countFrontend(Counter.REQUEST_ERRORS);
                stream.tables().count(TableDataType.HTTP_ERR_CNT, 1);
            }
            case CLIENT_GONE -> {
                stream.count(Counter.CLIENT_ABORTS);
                stream.countServer(Counter.CLIENT_ABORTS);
            }
            case CONNECT -> {
                stream.countBackend(Counter.CONNECT_ERRORS);
                stream.countServer(Counter.CONNECT_ERRORS);
            }
            case SERVER -> {
                countResponseError(stream);
                stream.tables().count(TableDataType.HTTP_FAIL_CNT, 1);
                ServerRuntime server = stream.serverRuntime();
                if (server != null) {
                    server.observer().responseFailed(observed());
                }
            }
            case SERVER_GONE -> {
                if (cause == Cause.SERVER_ABORT) {
                    countResponseError(stream);
                }
                stream.count(Counter.SERVER_ABORTS);
                stream.countServer(Counter.SERVER_ABORTS);
            }
            case PROXY -> stream.count(Counter.INTERNAL_ERRORS);
            case NONE -> {}
        }
    }

    /** Records the termination state of a stream that is ended externally, in the given phase. */
    public void recordAt(Phase currentPhase, Stream stream) {
        stream.termination().end(cause, currentPhase);
        if (currentPhase == Phase.HEADERS) {
            countResponseError(stream);
        }
    }

    private static void countResponseError(Stream stream) {
        stream.countBackend(Counter.RESPONSE_ERRORS);
        stream.countServer(Counter.RESPONSE_ERRORS);
    }

    /**
     * Calls {@link #record} and builds the error response. Use only if no response has been
     * started.
     */
    public PreparedReply recordAndReply(Stream stream, boolean mayKeep) {
        record(stream);
        return status < 0 || stream.requestHead() == null
                ? Replies.beforeRequest(status, stream)
                : Replies.error(status, stream, mayKeep);
    }

    /** Returns the description of this server failure for {@code observe layer7}. */
    private String observed() {
        if (cause == Cause.PROXY) {
            return "Invalid http response (headers)";
        }
        return cause == Cause.SERVER_TIMEOUT ? "Read timeout (http)" : "Close from server (http)";
    }
}
