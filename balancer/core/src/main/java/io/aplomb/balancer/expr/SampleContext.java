package io.aplomb.balancer.expr;

import io.aplomb.balancer.expr.facts.Captures;
import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.ListenerFacts;
import io.aplomb.balancer.expr.facts.LogFacts;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.expr.facts.ProcessFacts;
import io.aplomb.balancer.expr.facts.ProxyDirectory;
import io.aplomb.balancer.expr.facts.ProxyFacts;
import io.aplomb.balancer.expr.facts.RuleFacts;
import io.aplomb.balancer.expr.facts.ServerFacts;
import io.aplomb.balancer.expr.facts.StickTables;
import io.aplomb.balancer.expr.facts.TaskFacts;
import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.expr.facts.Variables;
import io.aplomb.http.HttpHead;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * Data available to an expression: one stream and its environment. The data path provides one
 * instance per stream. If a method returns null, a fetch that needs the value yields no sample.
 *
 * <p>Confined to the stream's event loop.
 */
public interface SampleContext {

    /** Returns the time in microseconds since the epoch. */
    long wallClockUs();

    /** Returns a monotonic time in nanoseconds. */
    long monotonicNs();

    /** Returns the time zone of local times in log lines. */
    ZoneId timeZone();

    /** Returns 64 random bits. */
    long nextRandom();

    /** Returns information about the process. */
    ProcessFacts process();

    /** Returns the client connection. */
    ConnectionFacts clientConnection();

    /** Returns the listener that accepted the connection, or null in a health check. */
    @Nullable ListenerFacts listener();

    /** Returns the server connection, or null if there is none yet. */
    @Nullable ConnectionFacts serverConnection();

    /** Returns the request head, or null until it is complete. */
    @Nullable HttpHead requestHead();

    /** Returns the response head, or null until it is complete. */
    @Nullable HttpHead responseHead();

    /** Returns the client's bytes that have not been forwarded yet, for content inspection. */
    @Nullable Payload requestPayload();

    /** Returns the server's bytes that have not been forwarded yet. */
    @Nullable Payload responsePayload();

    /** Returns the buffered part of the request body. */
    @Nullable Payload requestBody();

    /** Returns the buffered part of the response body. */
    @Nullable Payload responseBody();

    /**
     * Returns whether the stream has stopped waiting for input, so that a missing sample is final.
     */
    boolean inputIsFinal();

    /** Returns the frontend. */
    ProxyFacts frontend();

    /** Returns the backend, or null until one is selected. */
    @Nullable ProxyFacts backend();

    /** Returns the server, or null until one is selected. */
    @Nullable ServerFacts server();

    /** Returns the directory of all proxies. */
    ProxyDirectory proxies();

    /** Returns the stream's variables. */
    Variables variables();

    /** Returns the stick tables and the entries that the stream tracks. */
    StickTables tables();

    /**
     * Returns the configuration name of the response's compression algorithm: empty if the response
     * is not compressed, null if none of the stream's proxies enables compression.
     */
    @Nullable String compression();

    /** Returns the stream's captures. */
    Captures captures();

    /** Returns the userlists. */
    UserLists userLists();

    /** Returns the stream's unique ID, or null if none is configured. */
    @Nullable String uniqueId();

    /** Returns whether this is the first request on its connection. */
    boolean firstRequest();

    /** Returns the priority class set by a rule, or 0. */
    int priorityClass();

    /** Returns the task's CPU and latency measurements, or null if they are not collected. */
    default @Nullable TaskFacts task() {
        return null;
    }

    /** Returns the priority offset in milliseconds set by a rule, or 0. */
    int priorityOffsetMs();

    /** Returns the stream's log data, or null outside a stream. */
    @Nullable LogFacts logFacts();

    /** Returns the state set by rules, or null outside a stream. */
    default @Nullable RuleFacts ruleState() {
        return null;
    }

    /** Returns whether the data received in TCP mode is known not to be an HTTP request. */
    default boolean isNotHttp() {
        return false;
    }

    /** Returns the name of the proxy whose section contains the expression, or null if unknown. */
    default @Nullable String section() {
        return null;
    }

    /**
     * Returns whether the client addresses this proxy as a forward proxy ({@code option
     * http-use-proxy-header}).
     */
    default boolean isProxyRequest() {
        return false;
    }

    /** Writes a line to a ring, {@code stdout} or {@code stderr}. Does nothing outside a stream. */
    default void debug(String sink, String line) {}
}
