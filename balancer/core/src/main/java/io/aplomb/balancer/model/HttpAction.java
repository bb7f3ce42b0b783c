package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.pattern.PatternSet;
import io.aplomb.balancer.expr.value.CompiledRegex;
import org.jspecify.annotations.Nullable;

/**
 * Action of an {@code http-request}, {@code http-response} or {@code http-after-response} rule. The
 * configuration compiler checks that the action is allowed in its rule set.
 */
public sealed interface HttpAction {

    record Allow() implements HttpAction {}

    record Deny(Reply reply) implements HttpAction {}

    /** Holds the request for {@code timeout tarpit}, then responds. */
    record Tarpit(Reply reply) implements HttpAction {}

    /** Closes the connection without a response. */
    record Reject() implements HttpAction {}

    record SilentDrop() implements HttpAction {}

    /** Requests credentials. A null realm defaults to the proxy's name. */
    record Authenticate(@Nullable String realm) implements HttpAction {}

    record Return(Reply reply) implements HttpAction {}

    /**
     * Responds with a redirect.
     *
     * @param code 301, 302, 303, 307 or 308
     * @param cookie the {@code set-cookie} or {@code clear-cookie} argument as a Set-Cookie value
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
        /** Part of the URL that the target replaces. */
        public enum Kind {
            LOCATION,
            PREFIX,
            SCHEME
        }
    }

    record AddHeader(String name, LogFormat value) implements HttpAction {}

    record SetHeader(String name, LogFormat value) implements HttpAction {}

    record DeleteHeader(NameMatch match, String name, @Nullable CompiledRegex pattern)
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

    /**
     * Rewrites a whole header value ({@code replace-header}) or each comma-separated element
     * ({@code replace-value}).
     */
    record ReplaceHeader(
            String name, CompiledRegex pattern, LogFormat replacement, boolean eachValue)
            implements HttpAction {}

    /** Rewrites a part of the request target with a regular expression. */
    record ReplaceTarget(TargetPart part, CompiledRegex pattern, LogFormat replacement)
            implements HttpAction {}

    record SetTarget(TargetPart part, LogFormat value) implements HttpAction {}

    /** Part of a request target. */
    enum TargetPart {
        PATH,
        PATH_AND_QUERY,
        QUERY,
        URI
    }

    record SetMethod(LogFormat value) implements HttpAction {}

    record SetStatus(int status, @Nullable String reason) implements HttpAction {}

    /** Sets a variable. Exactly one of {@code value} and {@code format} is non-null. */
    record SetVariable(
            VariableTarget target, @Nullable SampleExpression value, @Nullable LogFormat format)
            implements HttpAction {}

    record UnsetVariable(String name) implements HttpAction {}

    /**
     * Captures a sample into a slot of the frontend.
     *
     * @param declares whether the rule itself declares the slot ({@code len}), so that no other
     *     frontend has it
     */
    record Capture(SampleExpression value, int slot, boolean declares) implements HttpAction {}

    /** Sets the log level: 0 (emerg) to 7 (debug), or -1 for silent. */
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
     * {@code set-map}, {@code del-map}, {@code add-acl} or {@code del-acl}.
     *
     * @param value the value for {@code set-map}, otherwise null
     */
    record ChangePatterns(
            Change change, PatternSet patterns, LogFormat key, @Nullable LogFormat value)
            implements HttpAction {
        /** Operation on the key. */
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
        /** Normalization to apply (RFC 3986 section 6.2.2). */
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

    /** Resolves a host name and waits for the result. */
    record Resolve(NameLookup lookup) implements HttpAction {}

    /**
     * {@code pause}: delays the request.
     *
     * @param expression computes the delay in milliseconds; null for a fixed delay
     */
    record Pause(@Nullable SampleExpression expression, long timeMs) implements HttpAction {}

    /** Sends a header in an immediate 103 response. Consecutive rules share one response. */
    record EarlyHint(String name, LogFormat value) implements HttpAction {}

    /**
     * {@code set-retries}.
     *
     * @param expression computes the count; null for a fixed count
     */
    record SetRetries(@Nullable SampleExpression expression, int retries) implements HttpAction {}

    record DisableLayer7Retry() implements HttpAction {}

    /**
     * {@code mirror}: sends a copy of the request to another backend and discards its response.
     *
     * @param maxCopies the maximum number of copies in flight to that backend
     * @param maxBodyBytes requests with a longer body are not copied
     * @param withBody false to copy only the head, whatever the body length
     */
    record Mirror(String backend, int maxCopies, int maxBodyBytes, boolean withBody)
            implements HttpAction {}

    /**
     * {@code cache-use}: serves the request from the named cache if possible, after the remaining
     * rules of the set have run.
     */
    record CacheUse(String cache) implements HttpAction {}

    /**
     * {@code cache-store}: stores the response in its current state in the named cache, if it is
     * cacheable.
     */
    record CacheStore(String cache) implements HttpAction {}

    /**
     * {@code nginx-limit-req}: applies the {@code limit_req} lines of the request's {@link
     * NginxScope}.
     */
    record LimitRequests() implements HttpAction {}

    /** {@code set-buffering}: keeps a slow client from occupying a server. */
    record SetBuffering(Buffering requests, Buffering responses) implements HttpAction {}

    /** {@code set-max-body}: rejects a longer request body with 413; 0 for no limit. */
    record SetMaxBody(long bytes) implements HttpAction {}

    /**
     * {@code set-min-rate}: disconnects a client that sends its body or reads the response more
     * slowly.
     *
     * @param bytesPerSecond 0 for no limit
     * @param graceMs how far the client may fall behind that rate
     */
    record SetMinRate(int bytesPerSecond, long graceMs) implements HttpAction {}

    /** {@code set-priority-class} or, with {@code offset}, {@code set-priority-offset}. */
    record SetPriority(SampleExpression value, boolean offset) implements HttpAction {}

    /** An action of nginx.conf. */
    record Site(SiteAction action) implements HttpAction {}

    /** {@code strict-mode on|off}. */
    record StrictMode(boolean on) implements HttpAction {}

    /** {@code use-service prometheus-exporter}. */
    record PrometheusExporter() implements HttpAction {}

    /** {@code use-service stub-status}: the page of nginx's {@code stub_status}. */
    record StubStatus() implements HttpAction {}

    /**
     * Action that is accepted but has no effect (wait-for-handshake). It is retained for its
     * position.
     */
    record NoEffect(String keyword) implements HttpAction {}
}
