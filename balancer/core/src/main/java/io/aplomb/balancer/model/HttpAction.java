package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.pattern.PatternSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What an {@code http-request}, {@code http-response} or {@code http-after-response} rule does. Not
 * every action is allowed in every set; the compiler of the configuration sees to it.
 */
public sealed interface HttpAction {

    record Allow() implements HttpAction {}

    record Deny(Reply reply) implements HttpAction {}

    /** Holds the request for {@code timeout tarpit}, then answers. */
    record Tarpit(Reply reply) implements HttpAction {}

    /** Closes without an answer. */
    record Reject() implements HttpAction {}

    record SilentDrop() implements HttpAction {}

    /** Asks for credentials; a null realm is the proxy's name. */
    record Authenticate(@Nullable String realm) implements HttpAction {}

    record Return(Reply reply) implements HttpAction {}

    /**
     * @param code 301, 302, 303, 307 or 308
     * @param cookie {@code set-cookie} or {@code clear-cookie} argument as a Set-Cookie value
     */
    record Redirect(
            Kind kind,
            LogFormat target,
            int code,
            boolean dropQuery,
            boolean appendSlash,
            boolean ignoreEmpty,
            @Nullable String cookie)
            implements HttpAction {
        /** What the target replaces. */
        public enum Kind {
            LOCATION,
            PREFIX,
            SCHEME
        }
    }

    record AddHeader(String name, LogFormat value) implements HttpAction {}

    record SetHeader(String name, LogFormat value) implements HttpAction {}

    record DeleteHeader(NameMatch match, String name, @Nullable Pattern pattern)
            implements HttpAction {
        /** {@code -m} of del-header. */
        public enum NameMatch {
            STR,
            BEG,
            END,
            SUB,
            REG
        }
    }

    /** {@code replace-header}: the whole value; {@code replace-value}: each comma-separated one. */
    record ReplaceHeader(String name, Pattern pattern, LogFormat replacement, boolean eachValue)
            implements HttpAction {}

    /** Replaces in a part of the target. */
    record ReplaceTarget(TargetPart part, Pattern pattern, LogFormat replacement)
            implements HttpAction {}

    record SetTarget(TargetPart part, LogFormat value) implements HttpAction {}

    /** Which part of a request's target. */
    enum TargetPart {
        PATH,
        PATH_AND_QUERY,
        QUERY,
        URI
    }

    record SetMethod(LogFormat value) implements HttpAction {}

    record SetStatus(int status, @Nullable String reason) implements HttpAction {}

    /** Exactly one of {@code value} and {@code format} is given. */
    record SetVariable(
            VariableTarget target, @Nullable SampleExpression value, @Nullable LogFormat format)
            implements HttpAction {}

    record UnsetVariable(String name) implements HttpAction {}

    /**
     * Into a slot of the frontend.
     *
     * @param declares whether the rule itself has declared it ({@code len}), so that no other
     *     frontend has it
     */
    record Capture(SampleExpression value, int slot, boolean declares) implements HttpAction {}

    /** 0 (emerg) .. 7 (debug), -1 for silent. */
    record SetLogLevel(int level) implements HttpAction {}

    /** {@code set-nice}: -1024 (served first) to 1024. */
    record SetNice(int nice) implements HttpAction {}

    record SetSource(SampleExpression address) implements HttpAction {}

    record SetSourcePort(SampleExpression port) implements HttpAction {}

    record SetDestination(SampleExpression address) implements HttpAction {}

    record SetDestinationPort(SampleExpression port) implements HttpAction {}

    /** {@code set-timeout server|tunnel}. */
    record SetTimeout(boolean tunnel, @Nullable SampleExpression expression, long timeoutMs)
            implements HttpAction {}

    record Track(int counter, SampleExpression key, @Nullable String table) implements HttpAction {}

    record IncrementCounter(int counter, int gpc) implements HttpAction {}

    record SetTag(int counter, @Nullable SampleExpression expression, long value)
            implements HttpAction {}

    /**
     * {@code set-map}, {@code del-map}, {@code add-acl}, {@code del-acl}.
     *
     * @param value what the map gives for the key; null for the others
     */
    record ChangePatterns(
            Change change, PatternSet patterns, LogFormat key, @Nullable LogFormat value)
            implements HttpAction {
        /** What happens to the key. */
        public enum Change {
            SET,
            ADD,
            DELETE
        }
    }

    record ChangeCounter(CounterChange change) implements HttpAction {}

    record MarkPackets(PacketMark mark) implements HttpAction {}

    /**
     * {@code normalize-uri}.
     *
     * @param option {@code full} or {@code strict}
     */
    record NormalizeUri(Normalizer normalizer, boolean option) implements HttpAction {
        /** What is made uniform: RFC 3986 section 6.2.2. */
        public enum Normalizer {
            FRAGMENT_ENCODE,
            FRAGMENT_STRIP,
            PATH_MERGE_SLASHES,
            PATH_STRIP_DOT,
            PATH_STRIP_DOTDOT,
            PERCENT_DECODE_UNRESERVED,
            PERCENT_TO_UPPERCASE,
            QUERY_SORT_BY_NAME
        }
    }

    /** {@code wait-for-body time T [at-least N]}. */
    record WaitForBody(long timeMs, long atLeastBytes) implements HttpAction {}

    /** Waits until the name is looked up. */
    record Resolve(NameLookup lookup) implements HttpAction {}

    /**
     * {@code pause}: holds the request up.
     *
     * @param expression gives the milliseconds; null for a fixed time
     */
    record Pause(@Nullable SampleExpression expression, long timeMs) implements HttpAction {}

    /** A field of a 103 response, which is sent at once; several in a row make one response. */
    record EarlyHint(String name, LogFormat value) implements HttpAction {}

    /**
     * {@code set-retries}.
     *
     * @param expression gives the number; null for a fixed one
     */
    record SetRetries(@Nullable SampleExpression expression, int retries) implements HttpAction {}

    record DisableLayer7Retry() implements HttpAction {}

    /**
     * {@code mirror}: another backend gets a copy of the request; its response is discarded.
     *
     * @param maxCopies under way to that backend at a time
     * @param maxBodyBytes requests with a longer body are not copied
     * @param withBody false for the head alone, whatever the length of the body
     */
    record Mirror(String backend, int maxCopies, int maxBodyBytes, boolean withBody)
            implements HttpAction {}

    /**
     * {@code cache-use}: the cache of that name answers if it can, once the other rules of the set
     * have run.
     */
    record CacheUse(String cache) implements HttpAction {}

    /** {@code cache-store}: the cache of that name keeps the response as it is now, if it may. */
    record CacheStore(String cache) implements HttpAction {}

    /** {@code set-max-body}: a longer request body is refused with 413; 0 for no limit. */
    record SetMaxBody(long bytes) implements HttpAction {}

    /**
     * {@code set-min-rate}: a client that sends its body or takes the response slower is cut off.
     *
     * @param bytesPerSecond 0 for no limit
     * @param graceMs how far it may fall behind that rate
     */
    record SetMinRate(int bytesPerSecond, long graceMs) implements HttpAction {}

    /** {@code set-priority-class} or, with {@code offset}, {@code set-priority-offset}. */
    record SetPriority(SampleExpression value, boolean offset) implements HttpAction {}

    /** {@code strict-mode on|off}. */
    record StrictMode(boolean on) implements HttpAction {}

    /** {@code use-service prometheus-exporter}. */
    record PrometheusExporter() implements HttpAction {}

    /** {@code use-service stub-status}: the page of nginx's {@code stub_status}. */
    record StubStatus() implements HttpAction {}

    /** Accepted and without effect here (wait-for-handshake), kept for its position. */
    record NoEffect(String keyword) implements HttpAction {}
}
