package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.RuleFacts;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.balancer.transport.Task;
import io.aplomb.base.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decisions that rules have made for the current request, and the position at which a paused rule
 * set resumes. Confined to one event loop.
 */
@SuppressWarnings("ReferenceEquality") // two equal rule lists are still distinct positions
public final class RuleState implements RuleFacts {

    private final StringBuilder scratch = new StringBuilder();
    private @Nullable List<? extends Rule<?>> waitingIn;
    private int waitingAt;
    private boolean started;
    private int logLevel = Stream.LOG_LEVEL_UNSET;
    private long serverTimeoutMs = -1;
    private long tunnelTimeoutMs = -1;
    private @Nullable Task task;
    private int priorityClass;
    private int priorityOffsetMs;
    private boolean retryDisabled;
    private List<HttpAction.Mirror> mirrors = List.of();
    private HttpAction.@Nullable SetMinRate minRate;
    private HttpAction.@Nullable SetBuffering buffering;
    private @Nullable CacheTransaction cache;
    private boolean cacheInFrontend;
    private long maxBodyBytes;
    private int retries = -1;
    private @Nullable RulePause pause;
    private final EarlyHints earlyHints = new EarlyHints();
    private boolean strict = true;
    private boolean acted;
    private boolean afterResponseFailed;
    private Map.@Nullable Entry<String, String> challenge;
    private boolean uriSet;
    private @Nullable SourcePosition lastRule;
    private @Nullable SiteState site;
    private @Nullable List<Map.Entry<String, String>> fastCgiParameters;

    void clear() {
        waitingIn = null;
        waitingAt = 0;
        started = false;
        acted = false;
        afterResponseFailed = false;
        challenge = null;
        uriSet = false;
        lastRule = null;
        logLevel = Stream.LOG_LEVEL_UNSET;
        task = null;
        priorityClass = 0;
        priorityOffsetMs = 0;
        mirrors = List.of();
        minRate = null;
        buffering = null;
        leaveBackend();
        if (site != null) {
            site.close();
            site = null;
        }
        retries = -1;
        pause = null;
        earlyHints.clear();
        strict = true;
    }

    /** Forgets the decisions that were made for one backend. */
    void leaveBackend() {
        serverTimeoutMs = -1;
        tunnelTimeoutMs = -1;
        retryDisabled = false;
        maxBodyBytes = 0;
        fastCgiParameters = null;
        if (cache != null) {
            cache.close();
            cache = null;
        }
    }

    /** Returns the state of the actions of nginx.conf, or null before the first one. */
    public @Nullable SiteState site() {
        return site;
    }

    public void site(SiteState started) {
        site = started;
    }

    /** Returns the parameters that replace those of the {@code fcgi-app} section, or null. */
    public @Nullable List<Map.Entry<String, String>> fastCgiParameters() {
        return fastCgiParameters;
    }

    public void fastCgiParameters(List<Map.Entry<String, String>> all) {
        fastCgiParameters = all;
    }

    /** Copies the decisions that affect the way in which a request is sent to a server. */
    void copyForwarding(RuleState other) {
        buffering = other.buffering;
        serverTimeoutMs = other.serverTimeoutMs;
        priorityClass = other.priorityClass;
        priorityOffsetMs = other.priorityOffsetMs;
        retryDisabled = other.retryDisabled;
        retries = other.retries;
        mirrors = other.mirrors;
        uriSet = other.uriSet;
        fastCgiParameters = other.fastCgiParameters;
        acted = other.acted;
    }

    /** Records the index at which this list resumes after a wait. */
    public void waitAt(List<? extends Rule<?>> rules, int index) {
        waitingIn = rules;
        waitingAt = index;
    }

    /** Returns the index at which to start this list: the resume position, or 0. */
    public int startOf(List<? extends Rule<?>> rules) {
        return waitingIn == rules ? waitingAt : 0;
    }

    /** Returns whether this rule is resuming after a wait. */
    public boolean resumes(List<? extends Rule<?>> rules, int index) {
        return waitingIn == rules && waitingAt == index;
    }

    /** Returns whether the waiting rule is in this list. */
    public boolean waitsIn(List<? extends Rule<?>> rules) {
        return waitingIn == rules;
    }

    public void doneWaiting() {
        waitingIn = null;
        waitingAt = 0;
    }

    /** Returns whether a rule set is paused. */
    public boolean isWaiting() {
        return waitingIn != null;
    }

    /** Returns true on the first call for each request. */
    public boolean markStarted() {
        boolean first = !started;
        started = true;
        return first;
    }

    /** Returns 0..7, {@link Stream#LOG_SILENT} or {@link Stream#LOG_LEVEL_UNSET}. */
    public int logLevel() {
        return logLevel;
    }

    public void logLevel(int level) {
        logLevel = level;
    }

    @Override
    public long serverTimeoutMs() {
        return serverTimeoutMs;
    }

    public void serverTimeoutMs(long timeoutMs) {
        serverTimeoutMs = timeoutMs;
    }

    @Override
    public long tunnelTimeoutMs() {
        return tunnelTimeoutMs;
    }

    public void tunnelTimeoutMs(long timeoutMs) {
        tunnelTimeoutMs = timeoutMs;
    }

    /** Returns the run queue task, or null unless the loop sorts or times its events. */
    public @Nullable Task task() {
        return task;
    }

    void task(Task started) {
        task = started;
    }

    /** Applies {@code set-nice}. */
    public void nice(int value) {
        if (task != null) {
            task.nice(value);
        }
    }

    public int priorityClass() {
        return priorityClass;
    }

    public void priorityClass(int value) {
        priorityClass = value;
    }

    public int priorityOffsetMs() {
        return priorityOffsetMs;
    }

    public void priorityOffsetMs(int value) {
        priorityOffsetMs = value;
    }

    /** Returns whether {@code disable-l7-retry} has run. */
    public boolean isRetryDisabled() {
        return retryDisabled;
    }

    public void disableRetry() {
        retryDisabled = true;
    }

    /** Returns the mirrors that receive a copy of the request. */
    public List<HttpAction.Mirror> mirrors() {
        return mirrors;
    }

    /** Adds a mirror, replacing any earlier one for the same backend. */
    public void mirror(HttpAction.Mirror requested) {
        mirrors = new ArrayList<>(mirrors);
        mirrors.removeIf(each -> each.backend().equals(requested.backend()));
        mirrors.add(requested);
    }

    /** Returns the cache transaction, or null until {@code cache-use} has run. */
    public @Nullable CacheTransaction cache() {
        return cache;
    }

    /**
     * Sets the cache transaction.
     *
     * @param inFrontend whether the rule is the frontend's
     */
    public void cache(CacheTransaction started, boolean inFrontend) {
        cache = started;
        cacheInFrontend = inFrontend;
    }

    /** Returns whether the last {@code cache-use} rule was the frontend's. */
    public boolean isCacheInFrontend() {
        return cacheInFrontend;
    }

    @Override
    public @Nullable String answeringCache() {
        return cache == null ? null : cache.answeringCache();
    }

    /** Returns the minimum transfer rate required of the client, or null. */
    public HttpAction.@Nullable SetMinRate minRate() {
        return minRate;
    }

    public void minRate(HttpAction.SetMinRate requested) {
        minRate = requested.bytesPerSecond() == 0 ? null : requested;
    }

    /** Returns the last {@code set-buffering} that has applied, or null. */
    public HttpAction.@Nullable SetBuffering buffering() {
        return buffering;
    }

    public void buffering(HttpAction.SetBuffering requested) {
        buffering = requested;
    }

    /** Returns the maximum request body size, or 0 if unlimited. */
    public long maxBodyBytes() {
        return maxBodyBytes;
    }

    public void maxBodyBytes(long limit) {
        maxBodyBytes = limit;
    }

    /** Returns the override of {@code retries}, or -1. */
    public int retries() {
        return retries;
    }

    public void retries(int number) {
        retries = number;
    }

    /** Returns the most recently requested pause. */
    public @Nullable RulePause pause() {
        return pause;
    }

    public void pause(RulePause requested) {
        pause = requested;
    }

    public EarlyHints earlyHints() {
        return earlyHints;
    }

    /** Returns whether a failed rewrite ends the request with 500 ({@code strict-mode}). */
    public boolean isStrict() {
        return strict;
    }

    public void strict(boolean on) {
        strict = on;
    }

    /** Returns a reusable builder for short-lived text. */
    public StringBuilder scratch() {
        return scratch;
    }

    /** Returns whether any HTTP rule has run its action. If not, the heads are unmodified. */
    public boolean hasActed() {
        return acted;
    }

    public void acted() {
        acted = true;
    }

    /** Returns whether a rule has set the whole target, and thus its form. */
    public boolean isUriSet() {
        return uriSet;
    }

    public void uriSet() {
        uriSet = true;
    }

    @Override
    public @Nullable SourcePosition lastRule() {
        return lastRule;
    }

    public void endedBy(Rule<?> rule) {
        lastRule = rule.position();
    }

    /** Returns the field that {@code http-request auth} adds to the error response, or null. */
    public Map.@Nullable Entry<String, String> challenge() {
        return challenge;
    }

    public void challenge(Map.Entry<String, String> field) {
        challenge = field;
    }

    /**
     * Returns whether http-after-response rules failed on a locally generated response. They do not
     * run again on the resulting error response.
     */
    public boolean hasAfterResponseFailed() {
        return afterResponseFailed;
    }

    public void afterResponseFailed() {
        afterResponseFailed = true;
    }
}
