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

/** What rules have decided for the present request, and where a waiting rule set goes on. */
@SuppressWarnings("ReferenceEquality") // two equal rule lists are still two places in a run
public final class RuleState implements RuleFacts {

    private final StringBuilder scratch = new StringBuilder();
    private @Nullable List<? extends Rule<?>> waitingIn;
    private int waitingAt;
    private boolean begun;
    private int logLevel = Stream.LOG_LEVEL_UNSET;
    private long serverTimeoutMs = -1;
    private long tunnelTimeoutMs = -1;
    private @Nullable Task task;
    private int priorityClass;
    private int priorityOffsetMs;
    private boolean retryDisabled;
    private List<HttpAction.Mirror> mirrors = List.of();
    private HttpAction.@Nullable SetMinRate minRate;
    private @Nullable CacheTransaction cache;
    private long maxBodyBytes;
    private int retries = -1;
    private @Nullable RulePause pause;
    private final EarlyHints earlyHints = new EarlyHints();
    private boolean strict = true;
    private boolean acted;
    private boolean lastRulesFailed;
    private Map.@Nullable Entry<String, String> challenge;
    private boolean uriSet;
    private @Nullable SourcePosition lastRule;

    void clear() {
        waitingIn = null;
        waitingAt = 0;
        begun = false;
        acted = false;
        lastRulesFailed = false;
        challenge = null;
        uriSet = false;
        lastRule = null;
        logLevel = Stream.LOG_LEVEL_UNSET;
        serverTimeoutMs = -1;
        tunnelTimeoutMs = -1;
        task = null;
        priorityClass = 0;
        priorityOffsetMs = 0;
        retryDisabled = false;
        mirrors = List.of();
        minRate = null;
        if (cache != null) {
            cache.close();
            cache = null;
        }
        maxBodyBytes = 0;
        retries = -1;
        pause = null;
        earlyHints.clear();
        strict = true;
    }

    /** A rule of this list waits for more input; running the list again goes on there. */
    public void waitAt(List<? extends Rule<?>> rules, int index) {
        waitingIn = rules;
        waitingAt = index;
    }

    /** Where to begin in this list: at the rule that waited, or at the first. */
    public int startOf(List<? extends Rule<?>> rules) {
        return waitingIn == rules ? waitingAt : 0;
    }

    /** Whether a rule of this list has waited already. */
    public boolean resumes(List<? extends Rule<?>> rules, int index) {
        return waitingIn == rules && waitingAt == index;
    }

    /** Whether the rule that waits is of this list. */
    public boolean waitsIn(List<? extends Rule<?>> rules) {
        return waitingIn == rules;
    }

    public void doneWaiting() {
        waitingIn = null;
        waitingAt = 0;
    }

    /** Whether a rule set waits in its middle. */
    public boolean isWaiting() {
        return waitingIn != null;
    }

    /** True the first time for a request. */
    public boolean begin() {
        boolean first = !begun;
        begun = true;
        return first;
    }

    /** 0..7, {@link Stream#LOG_SILENT} or {@link Stream#LOG_LEVEL_UNSET}. */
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

    /** Null unless the loop sorts or times its events. */
    public @Nullable Task task() {
        return task;
    }

    void task(Task begun) {
        task = begun;
    }

    /** {@code set-nice}. */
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

    /** {@code disable-l7-retry}. */
    public boolean isRetryDisabled() {
        return retryDisabled;
    }

    public void disableRetry() {
        retryDisabled = true;
    }

    /** Who gets a copy of the request. */
    public List<HttpAction.Mirror> mirrors() {
        return mirrors;
    }

    /** One copy for each backend: its last rule counts. */
    public void mirror(HttpAction.Mirror wanted) {
        mirrors = new ArrayList<>(mirrors);
        mirrors.removeIf(each -> each.backend().equals(wanted.backend()));
        mirrors.add(wanted);
    }

    /** Null until a {@code cache-use} has run. */
    public @Nullable CacheTransaction cache() {
        return cache;
    }

    public void cache(CacheTransaction begun) {
        cache = begun;
    }

    @Override
    public @Nullable String answeringCache() {
        return cache == null ? null : cache.answeringCache();
    }

    /** The rate that the client has to keep, null for none. */
    public HttpAction.@Nullable SetMinRate minRate() {
        return minRate;
    }

    public void minRate(HttpAction.SetMinRate wanted) {
        minRate = wanted.bytesPerSecond() == 0 ? null : wanted;
    }

    /** The longest request body allowed, 0 for any. */
    public long maxBodyBytes() {
        return maxBodyBytes;
    }

    public void maxBodyBytes(long limit) {
        maxBodyBytes = limit;
    }

    /** Override of {@code retries}, -1 for none. */
    public int retries() {
        return retries;
    }

    public void retries(int number) {
        retries = number;
    }

    /** What the rule that waits last has asked for. */
    public @Nullable RulePause pause() {
        return pause;
    }

    public void pause(RulePause wanted) {
        pause = wanted;
    }

    public EarlyHints earlyHints() {
        return earlyHints;
    }

    /** Whether a failed rewrite ends the request with 500 ({@code strict-mode}). */
    public boolean isStrict() {
        return strict;
    }

    public void strict(boolean on) {
        strict = on;
    }

    /** A builder for texts that are made and used up at once. */
    public StringBuilder scratch() {
        return scratch;
    }

    /** Whether any HTTP rule has done something; if none has, the heads are as they came. */
    public boolean hasActed() {
        return acted;
    }

    public void acted() {
        acted = true;
    }

    /** Whether a rule has chosen the whole target, and with it its form. */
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

    /** The field that {@code http-request auth} sets in the error answer, or null. */
    public Map.@Nullable Entry<String, String> challenge() {
        return challenge;
    }

    public void challenge(Map.Entry<String, String> field) {
        challenge = field;
    }

    /**
     * Whether http-after-response rules have failed on an answer of the proxy's own; the error
     * answer does not pass them again.
     */
    public boolean hasLastRulesFailed() {
        return lastRulesFailed;
    }

    public void lastRulesFailed() {
        lastRulesFailed = true;
    }
}
