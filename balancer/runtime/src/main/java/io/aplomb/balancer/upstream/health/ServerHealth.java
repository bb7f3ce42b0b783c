package io.aplomb.balancer.upstream.health;

import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.balancer.upstream.health.HealthEffect.MailLevel;
import io.aplomb.balancer.upstream.health.HealthEffect.Severity;
import io.aplomb.balancer.upstream.health.HealthEffect.Suffix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Health state machine of one server, with HAProxy's states, messages and counters.
 *
 * <p>It has one {@link RiseFallCounter} for the health check and one for the agent check, whose
 * rise and fall are 1. The server is up when every enabled check reports it up.
 *
 * <p>Times are monotonic milliseconds supplied by the caller. Methods that change state return the
 * effects to apply, in order. Not thread-safe: the owner calls all methods under one lock.
 */
public final class ServerHealth {

    /**
     * Number of steps in which {@code slowstart} raises the weight, equal to HAProxy's weight
     * scale.
     */
    static final int RAMP_STEPS = 16;

    /** With {@code max-inter}, the interval is at least this multiple of a check's duration. */
    private static final int IDLE_FACTOR = 20;

    private final HealthSettings settings;
    private final RiseFallCounter check;
    private final RiseFallCounter agent;
    private final ServerStateMachine machine;
    private int userWeight;
    private int consecutiveErrors;
    private long failedChecks;
    private long errorLimitsReached;
    private long lastCheckMs;

    /** The shorter of the last two durations, so that a single slow check has no effect. */
    private long usualCheckMs;

    /** Creates the initial state of a server. */
    public ServerHealth(HealthSettings settings, long nowMs) {
        ServerCheck checks = settings.check();
        this.settings = settings;
        this.check =
                new RiseFallCounter(
                        false, checks.enabled(), checks.rise(), checks.fall(), checks.window());
        this.agent = new RiseFallCounter(true, checks.agent() != null, 1, 1, null);
        this.machine = new ServerStateMachine(settings, check, agent, nowMs);
        this.userWeight = settings.weight();
    }

    /**
     * Takes over the state, results and counters of the same server from before a reload. The new
     * configuration determines {@code disabled} and the weight.
     */
    public void continueFrom(ServerHealth previous) {
        check.continueFrom(previous.check);
        agent.continueFrom(previous.agent);
        machine.continueFrom(previous.machine);
        failedChecks = previous.failedChecks;
        errorLimitsReached = previous.errorLimitsReached;
    }

    /**
     * Restores the state from a state file (manual 4.2, "load-server-state-from-file").
     * Configuration changes made since then take precedence.
     */
    public List<HealthEffect> restore(SavedHealth saved, long nowMs) {
        if (saved.initialWeight() == settings.weight()) {
            userWeight = saved.weight();
        }
        machine.restore(saved, nowMs);
        return List.of(new HealthEffect.Republish());
    }

    // Accessors

    public ServerState state() {
        return machine.state();
    }

    /** Returns whether the health state allows new clients. */
    public boolean usable() {
        return machine.usable();
    }

    /** Returns whether the server may still receive its persistent clients. */
    public boolean up() {
        return machine.up();
    }

    public boolean inMaintenance() {
        return machine.inMaintenance();
    }

    /** Returns whether the server is draining, or stopping after a conditional check result. */
    public boolean draining() {
        return machine.draining();
    }

    /** Returns a snapshot of the health check. */
    public CheckMetrics check() {
        return machine.check();
    }

    /** Returns a snapshot of the agent check. */
    public CheckMetrics agent() {
        return machine.agent();
    }

    /** Returns the weight set by an operator or the agent, or else the configured weight. */
    public int userWeight() {
        return userWeight;
    }

    /** Returns the active administrative modes. */
    public Set<AdminMode> admin() {
        return machine.admin();
    }

    /** Returns the number of checks that failed while the server was up (column Chk). */
    public long failedChecks() {
        return failedChecks;
    }

    /** Returns how often live traffic reached {@code error-limit} (column hanafail). */
    public long errorLimitsReached() {
        return errorLimitsReached;
    }

    /** Returns the number of transitions from up to down or maintenance (column Dwn). */
    public long timesDown() {
        return machine.timesDown();
    }

    /** Returns the whole seconds since the last state change (column lastchg). */
    public long sinceLastChangeSeconds(long nowMs) {
        return machine.sinceLastChangeSeconds(nowMs);
    }

    /**
     * Returns the total downtime in whole seconds, including the current outage (column Dwntme).
     */
    public long downTimeSeconds(long nowMs) {
        return machine.downTimeSeconds(nowMs);
    }

    /**
     * Returns the Status column, such as "UP", "UP 2/3", "DOWN 1/2", "MAINT (via be/s)" or "no
     * check".
     */
    public String statusText() {
        return machine.statusText();
    }

    /**
     * Returns the state reported to the server in its checks (manual 4.2, "http-check send-state").
     */
    public String stateForServer() {
        return machine.stateForServer();
    }

    /** Returns the percentage of the weight in effect, which is below 100 during slow start. */
    public int throttlePercent(long nowMs) {
        return machine.throttlePercent(nowMs);
    }

    /** Converts a weight to sixteenths and reduces it during slow start, though never to 0. */
    public int effectiveWeight(int weight, long nowMs) {
        return machine.effectiveWeight(weight, nowMs);
    }

    /** Returns the delay until the next {@link #rampTick}, or -1 outside slow start. */
    public long rampTickDelayMs() {
        return machine.rampTickDelayMs();
    }

    /**
     * Returns the delay until the next check: from {@code inter} to {@code max-inter}, {@code
     * fastinter} during a transition, or {@code downinter} while down.
     *
     * @param spreadPercent {@code spread-checks}, 0 to 50
     * @param random a value from 0 to 1 that determines the jitter
     */
    public long nextCheckDelayMs(int spreadPercent, double random) {
        ServerCheck checks = settings.check();
        int health = check.health();
        long delayMs =
                Math.max(
                        checks.interMs(),
                        Math.min(checks.maxInterMs(), IDLE_FACTOR * usualCheckMs));
        if (health == 0 && checks.downInterMs() > 0) {
            delayMs = checks.downInterMs();
        } else if (health != 0 && health != check.maxHealth() && checks.fastInterMs() > 0) {
            delayMs = checks.fastInterMs();
        }
        return spread(delayMs, spreadPercent, random);
    }

    /** Returns {@code agent-inter} with the same jitter as {@link #nextCheckDelayMs}. */
    public long nextAgentCheckDelayMs(int spreadPercent, double random) {
        ServerCheck.Agent agentSettings = settings.check().agent();
        return spread(agentSettings == null ? 0 : agentSettings.interMs(), spreadPercent, random);
    }

    private static long spread(long delayMs, int spreadPercent, double random) {
        double spread = delayMs * spreadPercent / 100.0 * (2 * random - 1);
        return Math.max(1, Math.round(delayMs + spread));
    }

    // Checks

    /** Returns whether a health check should run now. */
    public boolean isCheckDue() {
        return check.isEnabled() && !machine.checksPaused();
    }

    /**
     * Returns whether an agent check should run now. It also runs in maintenance, so that the agent
     * can end a maintenance that it requested.
     */
    public boolean isAgentCheckDue() {
        return agent.isEnabled();
    }

    /** Records the start of a check, which the statistics mark with an asterisk. */
    public void checkStarted() {
        check.started();
    }

    /** Records the start of an agent check, which the statistics mark with an asterisk. */
    public void agentCheckStarted() {
        agent.started();
    }

    /** Applies a check result, ignoring it if the check has been disabled meanwhile. */
    public List<HealthEffect> checkEnded(CheckResult result, long nowMs) {
        if (!isCheckDue()) {
            check.aborted();
            return List.of();
        }
        usualCheckMs = Math.min(lastCheckMs, result.durationMs());
        lastCheckMs = result.status().hasCode() ? result.durationMs() : 0;
        var effects = new ArrayList<HealthEffect>();
        count(check, result, effects);
        applyVerdict(check, result, effects, nowMs);
        return Collections.unmodifiableList(effects);
    }

    /** Counts a result and logs it if {@code option log-health-checks} is set. */
    private void count(RiseFallCounter meter, CheckResult result, List<HealthEffect> effects) {
        boolean changed = meter.ended(result);
        boolean moved =
                switch (result.status().verdict()) {
                    case UNKNOWN, NEUTRAL -> false;
                    case FAILED -> countFailure(meter, result);
                    case PASSED, CONDITIONAL -> meter.countSuccess();
                };
        boolean significant = result.status().verdict() != CheckStatus.Verdict.NEUTRAL;
        if (settings.logChecks() && significant && (moved || changed)) {
            effects.add(checkLog(meter, result));
        }
    }

    /** Counts a failure. An unreachable agent does not count against its server. */
    private boolean countFailure(RiseFallCounter meter, CheckResult result) {
        if (meter.isAgent() && !result.status().hasCode()) {
            return false;
        }
        boolean wasUp = meter.isUp();
        boolean moved = meter.countFailure();
        if (moved && wasUp) {
            failedChecks++;
        }
        return moved;
    }

    private HealthEffect checkLog(RiseFallCounter meter, CheckResult result) {
        String outcome =
                switch (result.status().verdict()) {
                    case FAILED, NEUTRAL, UNKNOWN -> "failed";
                    case PASSED -> "succeeded";
                    case CONDITIONAL -> "conditionally succeeded";
                };
        String upText = userWeight > 0 ? " UP" : " DRAIN";
        String text =
                "%s check for %sserver %s %s%s, status: %s%s."
                        .formatted(
                                meter.isAgent() ? "Agent" : "Health",
                                settings.backup() ? "backup " : "",
                                settings.fullName(),
                                outcome,
                                result.logText(),
                                meter.metrics(false).count(),
                                meter.isUp() ? upText : " DOWN");
        return new HealthEffect.Log(Severity.NOTICE, text, Suffix.PLAIN, MailLevel.INFO);
    }

    /**
     * Changes the server state according to a result. The server is up only if both checks agree.
     */
    private void applyVerdict(
            RiseFallCounter meter, CheckResult result, List<HealthEffect> effects, long nowMs) {
        if (machine.inMaintenance()) {
            return;
        }
        // With log-health-checks, the preceding line already gave the reason.
        String reason = settings.logChecks() ? "" : result.logText();
        switch (result.status().verdict()) {
            case UNKNOWN, NEUTRAL -> {
                // No new information.
            }
            case FAILED -> {
                if (meter.health() == 0) {
                    machine.stop(reason, effects, nowMs);
                }
            }
            case CONDITIONAL -> {
                if (meter.isUp()) {
                    machine.stopping(reason, effects, nowMs);
                }
            }
            case PASSED -> {
                boolean stoppingByCheck =
                        meter.isAgent() && machine.state() == ServerState.STOPPING;
                if (machine.allChecksUp() && !stoppingByCheck) {
                    machine.start(reason, effects, nowMs);
                }
            }
        }
    }

    // Agent (manual 5.2, "agent-check")

    /**
     * Applies an agent reply: first the administrative state, then weight and limit, then health.
     */
    public List<HealthEffect> agentEnded(AgentReply answer, long nowMs) {
        return switch (answer) {
            case AgentReply.Line(String text, long durationMs) ->
                    applyAgentLine(AgentLine.parse(text), durationMs, nowMs);
            case AgentReply.Incomplete(long durationMs) ->
                    agentResult(
                            new CheckResult(
                                    agent.last().status(),
                                    0,
                                    durationMs,
                                    "Ignoring incomplete line from agent"),
                            nowMs);
            case AgentReply.Failure(CheckResult result) -> agentResult(result, nowMs);
        };
    }

    private List<HealthEffect> agentResult(CheckResult result, long nowMs) {
        var effects = new ArrayList<HealthEffect>();
        count(agent, result, effects);
        boolean reached = result.status().hasCode();
        if (reached) {
            applyVerdict(agent, result, effects, nowMs);
        }
        return effects;
    }

    private List<HealthEffect> applyAgentLine(AgentLine line, long durationMs, long nowMs) {
        var effects = new ArrayList<HealthEffect>();
        if (line.health() != null) {
            agent.health(line.reportsUp() ? agent.maxHealth() : 0);
        }
        String adminState = line.admin();
        if (adminState != null) {
            effects.addAll(applyAdminState(adminState, nowMs));
        }
        String warning = applyAgentLimits(line, effects);

        effects.addAll(agentResult(line.result(warning, durationMs), nowMs));
        return effects;
    }

    private List<HealthEffect> applyAdminState(String keyword, long nowMs) {
        return switch (keyword) {
            case "ready" -> ready(nowMs);
            // Management guide 9.3, "disable agent": replies that would alter the weight are
            // ignored.
            case "drain" -> agent.isEnabled() ? drain(nowMs) : List.of();
            default -> maintain(nowMs);
        };
    }

    /** Applies the weight and the connection limit. Returns the reason if one was rejected. */
    private @Nullable String applyAgentLimits(AgentLine line, List<HealthEffect> effects) {
        String error = null;
        String percent = line.weight();
        if (percent != null && agent.isEnabled()) {
            ParsedSetting wanted =
                    ParsedSetting.weight(percent, settings.weight(), settings.fixedWeights());
            error = wanted.error();
            if (error == null) {
                effects.addAll(changeWeight(wanted.value()));
            }
        }
        String limit = line.maxConn();
        if (limit != null) {
            ParsedSetting wanted = ParsedSetting.maxConn(limit);
            if (wanted.error() == null) {
                effects.add(new HealthEffect.LimitConnections(wanted.value()));
            } else if (error == null) {
                error = wanted.error();
            }
        }
        return error == null ? null : error.strip();
    }

    /** Sets the weight (0 to 256). Has no effect if it is unchanged. */
    public List<HealthEffect> changeWeight(int weight) {
        if (weight == userWeight) {
            return List.of();
        }
        userWeight = weight;
        var effects = new ArrayList<HealthEffect>();
        effects.add(new HealthEffect.Republish());
        machine.logRemainingDrain(effects);
        return List.copyOf(effects);
    }

    // Live traffic

    /** Resets the count of consecutive errors after a valid response ({@code observe}). */
    public void trafficSucceeded() {
        consecutiveErrors = 0;
    }

    /**
     * Records a failed connection or response in live traffic ({@code observe}, {@code
     * error-limit}, {@code on-error}).
     *
     * @param cause text for the log, such as "connection refused"
     */
    public List<HealthEffect> trafficFailed(String cause, long nowMs) {
        ServerCheck checks = settings.check();
        if (checks.observe() == ServerCheck.Observe.NONE
                || ++consecutiveErrors < checks.errorLimit()) {
            return List.of();
        }
        String info =
                "Detected %d consecutive errors, last one was: %s"
                        .formatted(consecutiveErrors, cause);
        consecutiveErrors = 0;
        errorLimitsReached++;
        int rise = check.rise();
        switch (checks.onError()) {
            case FASTINTER -> {
                return List.of();
            }
            case FAIL_CHECK -> {}
            case SUDDEN_DEATH -> check.health(Math.min(check.health(), rise + 1));
            case MARK_DOWN -> check.health(Math.min(check.health(), rise));
        }
        return checkEnded(new CheckResult(CheckStatus.TRAFFIC, 0, -1, info), nowMs);
    }

    // Commands

    /**
     * Implements {@code set server ... health up|stopping|down}. Has no effect on a tracking
     * server.
     */
    public List<HealthEffect> forceHealth(ServerState wanted, long nowMs) {
        if (machine.isTracking()) {
            return List.of();
        }
        check.health(wanted == ServerState.STOPPED ? 0 : check.maxHealth());
        return force(wanted, nowMs);
    }

    /** Implements {@code set server ... agent up|down}. Has no effect without an enabled agent. */
    public List<HealthEffect> forceAgent(boolean isUp, long nowMs) {
        if (!agent.isEnabled()) {
            return List.of();
        }
        agent.health(isUp ? agent.maxHealth() : 0);
        return force(isUp ? ServerState.RUNNING : ServerState.STOPPED, nowMs);
    }

    private List<HealthEffect> force(ServerState wanted, long nowMs) {
        if (machine.inMaintenance()) {
            return List.of();
        }
        var effects = new ArrayList<HealthEffect>();
        String reason = ", changed from CLI";
        switch (wanted) {
            case STOPPED -> machine.stop(reason, effects, nowMs);
            case RUNNING, STARTING -> machine.start(reason, effects, nowMs);
            case STOPPING -> machine.stopping(reason, effects, nowMs);
        }
        return List.copyOf(effects);
    }

    /**
     * Implements {@code enable health} and {@code disable health}, without changing the state.
     *
     * @return an effect that updates tracking servers, if the check is configured
     */
    public List<HealthEffect> enableCheck(boolean on) {
        check.enable(on);
        return check.isConfigured() ? List.of(new HealthEffect.Republish()) : List.of();
    }

    /** Implements {@code enable agent} and {@code disable agent}, like {@link #enableCheck}. */
    public List<HealthEffect> enableAgent(boolean on) {
        agent.enable(on);
        return agent.isConfigured() ? List.of(new HealthEffect.Republish()) : List.of();
    }

    /** Implements {@code set server ... state ready}. */
    public List<HealthEffect> ready(long nowMs) {
        var effects = new ArrayList<>(machine.administer(AdminMode.FORCED_DRAIN, false, nowMs));
        effects.addAll(machine.administer(AdminMode.FORCED_MAINT, false, nowMs));
        return effects;
    }

    /**
     * Implements {@code set server ... state drain}. Drain is set first, so no clients arrive when
     * maintenance ends.
     */
    public List<HealthEffect> drain(long nowMs) {
        var effects = new ArrayList<>(machine.administer(AdminMode.FORCED_DRAIN, true, nowMs));
        effects.addAll(machine.administer(AdminMode.FORCED_MAINT, false, nowMs));
        return effects;
    }

    /** Implements {@code set server ... state maint}. */
    public List<HealthEffect> maintain(long nowMs) {
        var effects = new ArrayList<>(machine.administer(AdminMode.FORCED_MAINT, true, nowMs));
        effects.addAll(machine.administer(AdminMode.FORCED_DRAIN, false, nowMs));
        return effects;
    }

    /** Sets or clears an administrative mode. Has no effect if it is unchanged. */
    public List<HealthEffect> administer(AdminMode mode, boolean set, long nowMs) {
        return machine.administer(mode, set, nowMs);
    }

    /**
     * Records that the server's name no longer resolves.
     *
     * @param reason text for the log, such as "DNS NX status"
     */
    public List<HealthEffect> nameLost(String reason, long nowMs) {
        return machine.nameLost(reason, nowMs);
    }

    /** Records that the server's name resolves. */
    public List<HealthEffect> nameFound(String name, long nowMs) {
        return machine.nameFound(name, nowMs);
    }

    /**
     * Returns a snapshot for the servers that {@code track} this one. Each has a higher number than
     * the previous.
     */
    public TrackedState trackedState() {
        return machine.trackedState();
    }

    /**
     * Adopts the state of the server named by {@code track}. Must be called after each change of
     * that server.
     *
     * @param leader its snapshot; one older than the last applied is ignored, so threads may
     *     deliver them in any order
     */
    public List<HealthEffect> follow(TrackedState leader, long nowMs) {
        return machine.follow(leader, nowMs);
    }

    /** Initializes the state from the tracked server at startup, without reporting a change. */
    public List<HealthEffect> initializeFrom(TrackedState leader) {
        return machine.initializeFrom(leader);
    }

    /**
     * Initializes a server created by {@code add server}. Its checks start disabled; once enabled,
     * they can run before the server itself is enabled.
     */
    public List<HealthEffect> initializeAsAdded() {
        check.enable(false);
        agent.enable(false);
        machine.initializeAsAdded();
        return List.of();
    }

    /** Initializes a server whose name is unresolved at startup, without reporting a change. */
    public List<HealthEffect> initializeUnresolved() {
        return machine.initializeUnresolved();
    }

    /** Advances or ends slow start. Must be called when {@link #rampTickDelayMs} has elapsed. */
    public List<HealthEffect> rampTick(long nowMs) {
        return machine.rampTick(nowMs);
    }
}
