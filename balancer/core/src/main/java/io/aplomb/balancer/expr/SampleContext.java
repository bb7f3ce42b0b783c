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
 * What an expression may read: one stream and the world around it. Implemented by the data path per
 * stream and called on the stream's event loop only. Null means absent: a fetch which asks for it
 * gives no sample.
 */
public interface SampleContext {

    /** Microseconds since 1970, UTC. */
    long wallClockUs();

    /** A clock that never goes back, in nanoseconds. */
    long monotonicNs();

    /** The zone of local times in log lines. */
    ZoneId timeZone();

    /** 64 random bits. */
    long nextRandom();

    /** The program. */
    ProcessFacts process();

    /** The client's connection. */
    ConnectionFacts clientConnection();

    /** The socket which accepted it; null in a health check. */
    @Nullable ListenerFacts listener();

    /** The connection to the server, once there is one. */
    @Nullable ConnectionFacts serverConnection();

    /** The request's head, once complete. */
    @Nullable HttpHead requestHead();

    /** The response's head, once complete. */
    @Nullable HttpHead responseHead();

    /** Octets of the request's connection not yet forwarded: for rules that inspect content. */
    @Nullable Payload requestPayload();

    /** Octets of the response's connection not yet forwarded. */
    @Nullable Payload responsePayload();

    /** The request's body as far as it was waited for. */
    @Nullable Payload requestBody();

    /** The response's body as far as it was waited for. */
    @Nullable Payload responseBody();

    /** Whether no more input will be waited for: then a sample not there is really absent. */
    boolean inputIsFinal();

    /** The frontend. */
    ProxyFacts frontend();

    /** The backend, once chosen. */
    @Nullable ProxyFacts backend();

    /** The server, once chosen. */
    @Nullable ServerFacts server();

    /** All proxies. */
    ProxyDirectory proxies();

    /** The stream's variables. */
    Variables variables();

    /** Stick tables and what the stream tracks. */
    StickTables tables();

    /**
     * What the response is compressed with, as configurations name it: empty when it is not, null
     * where no proxy on its way compresses anything.
     */
    @Nullable String compression();

    /** What was captured. */
    Captures captures();

    /** The userlists. */
    UserLists userLists();

    /** The stream's unique id, null when none is configured. */
    @Nullable String uniqueId();

    /** Whether it is the first request on its connection. */
    boolean firstRequest();

    /** Priority class set by a rule, 0 when none. */
    int priorityClass();

    /** Null where nothing is measured. */
    default @Nullable TaskFacts task() {
        return null;
    }

    /** Priority offset in milliseconds set by a rule, 0 when none. */
    int priorityOffsetMs();

    /** The figures of the stream for logs; null where no stream is. */
    @Nullable LogFacts logFacts();

    /** What rules have decided; null where no stream is. */
    default @Nullable RuleFacts ruleState() {
        return null;
    }

    /** Whether what came in TCP mode is known to be no HTTP request. */
    default boolean isNotHttp() {
        return false;
    }

    /** The proxy in whose section the expression stands, null when that is not known. */
    default @Nullable String section() {
        return null;
    }

    /** Whether the client takes us for its forward proxy: {@code option http-use-proxy-header}. */
    default boolean isProxyRequest() {
        return false;
    }

    /** Writes a line to a ring, {@code stdout} or {@code stderr}; only streams have any. */
    default void debug(String sink, String line) {}
}
