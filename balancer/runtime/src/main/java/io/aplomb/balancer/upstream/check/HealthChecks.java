package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.facts.ProcessFacts;
import io.aplomb.balancer.expr.facts.TableView;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.balancer.routing.stream.ProcessVariables;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.HealthOutcome;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.tls.CheckTls;
import io.aplomb.balancer.transport.BlockingDialer;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.balancer.upstream.health.TrackedState;
import io.aplomb.base.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the checks of all servers in one configuration until closed. Propagates each health change
 * to the balancer, the logs, the servers that {@code track} the changed one, and the sessions to be
 * closed. Thread-safe.
 */
public final class HealthChecks implements AutoCloseable {

    private final RunningProxies proxies;
    private final ProcessFacts process;
    private final ProcessVariables variables;
    private final Clock clock;
    private final HealthEvents events;
    private final BlockingDialer dialer = new BlockingDialer();
    private final EmailAlertSender emailAlerts = new EmailAlertSender(this);
    private final Map<ServerRuntime, ServerMonitor> monitors = new HashMap<>();
    private final Map<ServerRuntime, AgentMonitor> agents = new HashMap<>();
    private final Set<ServerRuntime> warming = ConcurrentHashMap.newKeySet();
    private final Map<ServerRuntime, List<ServerRuntime>> followers = new ConcurrentHashMap<>();

    /**
     * Held while a server and its trackers change, so that an older state cannot overwrite a newer
     * one.
     */
    private final Object changeLock = new Object();

    private boolean closed;

    private HealthChecks(
            RunningProxies proxies,
            ProcessFacts process,
            ProcessVariables variables,
            Clock clock,
            HealthEvents events) {
        this.proxies = proxies;
        this.process = process;
        this.variables = variables;
        this.clock = clock;
        this.events = events;
    }

    /**
     * Starts the checks. As in HAProxy, the first checks are spread over their intervals.
     *
     * @param tls supplies the TLS settings for a server's checks
     */
    public static HealthChecks start(
            RunningProxies proxies,
            ProcessFacts process,
            ProcessVariables variables,
            Clock clock,
            HealthEvents events,
            Function<Server, CheckTls> tls) {
        HealthChecks checks = new HealthChecks(proxies, process, variables, clock, events);
        checks.findFollowers();
        checks.alignFollowers();
        checks.startMonitors(tls);
        return checks;
    }

    /**
     * Applies an event, such as an operator command or an agent reply, to a server.
     *
     * @return whether anything changed
     */
    public boolean change(ServerRuntime server, Function<ServerHealth, List<HealthEffect>> event) {
        HealthOutcome outcome = changeWithFollowers(server, () -> applyAndLog(server, event));
        return outcome.changed() || !outcome.lines().isEmpty();
    }

    /**
     * Applies an event from an event loop. The state changes immediately; effects that may block
     * run on another thread.
     */
    void observed(ServerRuntime server, Function<ServerHealth, List<HealthEffect>> event) {
        HealthOutcome outcome = applyAndLog(server, event);
        if (outcome.changed()) {
            Thread.ofVirtual()
                    .name("observe " + server.name())
                    .start(() -> changeWithFollowers(server, () -> outcome));
        }
    }

    private HealthOutcome changeWithFollowers(
            ServerRuntime server, Supplier<HealthOutcome> change) {
        Map<ServerRuntime, HealthOutcome> outcomes = new LinkedHashMap<>();
        HealthOutcome own;
        synchronized (changeLock) {
            own = change.get();
            outcomes.put(server, own);
            moveFollowers(server, outcomes);
        }
        outcomes.forEach(this::propagate);
        return own;
    }

    private void moveFollowers(ServerRuntime leader, Map<ServerRuntime, HealthOutcome> outcomes) {
        for (ServerRuntime follower : followers.getOrDefault(leader, List.of())) {
            outcomes.put(follower, follow(follower, leader));
            moveFollowers(follower, outcomes);
        }
    }

    private HealthOutcome applyAndLog(
            ServerRuntime server, Function<ServerHealth, List<HealthEffect>> event) {
        HealthOutcome outcome = server.backendRuntime().change(server, event);
        for (HealthOutcome.Line line : outcome.lines()) {
            events.log(server, line);
            emailAlerts.submit(server, line);
        }
        return outcome;
    }

    private void propagate(ServerRuntime server, HealthOutcome outcome) {
        events.serverUpdated(server);
        if (outcome.shutdownSessions()) {
            events.shutdownSessions(server);
        }
        if (outcome.shutdownBackupSessions()) {
            server.backendRuntime().servers().stream()
                    .filter(other -> other.config().backup())
                    .forEach(events::shutdownBackupSessions);
        }
        if (outcome.changed()) {
            warmUp(server);
        }
    }

    /** Starts checking a dynamically added server, or links it to the server that it tracks. */
    public synchronized void add(ServerRuntime server, Function<Server, CheckTls> tls) {
        if (closed) {
            return;
        }
        ServerRuntime leader = tracked(server);
        if (leader != null) {
            followers.computeIfAbsent(leader, _ -> new CopyOnWriteArrayList<>()).addFirst(server);
            changeWithFollowers(server, () -> follow(server, leader));
        }
        List<Planned> planned = new ArrayList<>();
        plan(server, tls, planned);
        planned.forEach(each -> each.start().accept(0));
        warmUp(server);
    }

    /** Stops checking a server. */
    public synchronized void remove(ServerRuntime server) {
        Optional.ofNullable(monitors.remove(server)).ifPresent(ServerMonitor::close);
        Optional.ofNullable(agents.remove(server)).ifPresent(AgentMonitor::close);
        followers.remove(server);
        followers.values().forEach(each -> each.remove(server));
    }

    /** Returns whether another server tracks this one. */
    public boolean isTracked(ServerRuntime server) {
        return !followers.getOrDefault(server, List.of()).isEmpty();
    }

    /** Returns the monotonic time in milliseconds, as passed to {@link ServerHealth}. */
    public long nowMs() {
        return clock.monotonicNs() / 1_000_000;
    }

    @Override
    public synchronized void close() {
        closed = true;
        monitors.values().forEach(ServerMonitor::close);
        agents.values().forEach(AgentMonitor::close);
        dialer.close();
    }

    @Nullable TableView table(String name) {
        return events.table(name);
    }

    BlockingDialer dialer() {
        return dialer;
    }

    ProcessFacts process() {
        return process;
    }

    ProcessVariables variables() {
        return variables;
    }

    RunningProxies proxies() {
        return proxies;
    }

    /**
     * Copies the tracked server's state. The two backend locks are taken in sequence, never nested.
     */
    private HealthOutcome follow(ServerRuntime follower, ServerRuntime leader) {
        TrackedState trackedState =
                leader.backendRuntime().read(leader, ServerHealth::trackedState);
        return applyAndLog(follower, health -> health.follow(trackedState, nowMs()));
    }

    /** Raises the weight step by step during {@code slowstart}. */
    private void warmUp(ServerRuntime server) {
        long delayMs = server.backendRuntime().read(server, ServerHealth::rampTickDelayMs);
        if (delayMs > 0 && warming.add(server)) {
            Thread.ofVirtual().name("warm-up " + server.name()).start(() -> ramp(server, delayMs));
        }
    }

    private void ramp(ServerRuntime server, long firstDelayMs) {
        long delayMs = firstDelayMs;
        try {
            while (delayMs > 0) {
                Thread.sleep(delayMs);
                server.backendRuntime().change(server, health -> health.rampTick(nowMs()));
                delayMs = server.backendRuntime().read(server, ServerHealth::rampTickDelayMs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            warming.remove(server);
        }
    }

    private void findFollowers() {
        for (BackendRuntime backend : proxies.backends()) {
            for (ServerRuntime server : backend.servers()) {
                ServerRuntime tracked = tracked(server);
                if (tracked != null) {
                    followers
                            .computeIfAbsent(tracked, _ -> new CopyOnWriteArrayList<>())
                            .addFirst(server);
                }
            }
        }
    }

    private @Nullable ServerRuntime tracked(ServerRuntime server) {
        String track = server.config().track();
        if (track == null) {
            return null;
        }
        int slash = track.indexOf('/');
        return slash < 0
                ? server.backendRuntime().server(track)
                : proxies.server(track.substring(0, slash), track.substring(slash + 1));
    }

    /**
     * Initializes tracking servers with the state of the servers they track, without reporting a
     * change.
     */
    private void alignFollowers() {
        for (ServerRuntime leader : List.copyOf(followers.keySet())) {
            if (leader.config().track() == null) {
                alignFollowersOf(leader);
            }
        }
    }

    private void alignFollowersOf(ServerRuntime leader) {
        for (ServerRuntime follower : followers.getOrDefault(leader, List.of())) {
            TrackedState trackedState =
                    leader.backendRuntime().read(leader, ServerHealth::trackedState);
            follower.backendRuntime()
                    .change(follower, health -> health.initializeFrom(trackedState));
            alignFollowersOf(follower);
        }
    }

    /** A periodic health check or agent check that has not started yet. */
    private record Planned(long interMs, LongConsumer start) {}

    private void startMonitors(Function<Server, CheckTls> tls) {
        List<Planned> planned = new ArrayList<>();
        for (BackendRuntime backend : proxies.backends()) {
            for (ServerRuntime server : backend.servers()) {
                plan(server, tls, planned);
                warmUp(server); // Resumes a slow start interrupted by a reload or restart.
            }
        }

        long limitMs = proxies.config().global().tuning().checks().maxSpreadMs();

        for (int i = 0; i < planned.size(); i++) {
            long interMs = planned.get(i).interMs();
            long spreadMs = limitMs > 0 ? Math.min(limitMs, interMs) : interMs;
            planned.get(i).start().accept(spreadMs * i / planned.size());
        }
    }

    private void plan(ServerRuntime server, Function<Server, CheckTls> tls, List<Planned> planned) {
        int spreadPercent = proxies.config().global().spreadChecksPercent();
        ServerCheck settings = server.config().check();
        if (settings.enabled() && server.config().track() == null) {
            ServerMonitor monitor =
                    new ServerMonitor(
                            this, server, () -> tls.apply(server.config()), spreadPercent);
            monitors.put(server, monitor);
            server.observer(monitor);
            planned.add(new Planned(settings.interMs(), monitor::start));
        }
        ServerCheck.Agent agent = settings.agent();
        if (agent != null) {
            AgentMonitor monitor = new AgentMonitor(this, server, agent.interMs(), spreadPercent);
            agents.put(server, monitor);
            planned.add(new Planned(agent.interMs(), monitor::start));
        }
    }
}
