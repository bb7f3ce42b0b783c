package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.model.EndpointSpec;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to get a response from a server, for nginx's {@code $upstream_} variables. Times are
 * monotonic nanoseconds. Confined to one event loop.
 */
public final class UpstreamAttempt {
    private static final long UNSET = Long.MIN_VALUE;

    private final @Nullable EndpointSpec endpoint;
    private final String group;
    private final long startedNs;
    long connectedNs = UNSET;
    long headNs = UNSET;
    private long endedNs = UNSET;
    int status;

    UpstreamAttempt(@Nullable EndpointSpec endpoint, String group, long startedNs) {
        this.endpoint = endpoint;
        this.group = group;
        this.startedNs = startedNs;
    }

    /** Returns the server's address, or the name of the upstream if no server was available. */
    public String address() {
        return switch (endpoint) {
            case null -> group();
            case EndpointSpec.Unix(String path) -> "unix:" + path;
            case EndpointSpec.Inet(var address, int port)
                    when String.valueOf(address).contains(":") ->
                    "[" + address + "]:" + port;
            default -> endpoint.text();
        };
    }

    /** Returns the name of the upstream. */
    public String group() {
        int variant = group.indexOf('~');
        return variant < 0 ? group : group.substring(0, variant);
    }

    /** Returns the status of the response, 502 or 504 for a failure, or 0 if there is none yet. */
    public int status() {
        return status;
    }

    /** Returns the time until the connection was established, or -1. */
    public long connectMs() {
        return sinceStartMs(connectedNs);
    }

    /** Returns the time until the response head was complete, or -1. */
    public long headMs() {
        return sinceStartMs(headNs);
    }

    /** Returns the time until the attempt ended, or -1. */
    public long totalMs() {
        return sinceStartMs(endedNs);
    }

    void end(long nowNs) {
        if (endedNs == UNSET) {
            endedNs = nowNs;
        }
    }

    private long sinceStartMs(long atNs) {
        return atNs == UNSET ? -1 : TimeUnit.NANOSECONDS.toMillis(atNs - startedNs);
    }
}
