package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.model.Service.Needs;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.AlertRules.Occurrence;
import io.aplomb.monitoring.watch.Remembered.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** State machine for all services of a mon.cf. {@link #on} takes an input and returns effects, and {@link #nextMs} returns the time of the next tick. Not thread-safe. <p>A due check can be postponed by an excluded period, a monitor dependency or the process limit. It is then reconsidered every second. */
public final class Monitoring {

    /** Window over which the first checks are spread if {@code randstart} is not set. */
    private static final long FIRST_QUESTIONS_MS = 5_000;

    private static final long LOOK_AGAIN_MS = 1_000;
    private static final long SECOND_MS = 1_000;
    private static final String DEFAULT = "default";

    private final Board board;
    private final Results results;
    private final Orders orders;
    private final Random random;

    /** Starts monitoring, or resumes it after a reload or restart. @param memory the previously saved state @param seed the seed for all random choices */
    public Monitoring(MonitorConfig config, Memory memory, Now now, long seed) {
        this.board = new Board(config, memory);
        this.results = new Results(board);
        this.orders = new Orders(board);
        this.random = new Random(seed);
        long withinMs = config.settings().randomStartMs();
        for (Service service : config.services()) {
            Live live = new Live(service, memory.of(service.name()));
            long spreadMs =
                    withinMs >= 0 ? withinMs : Math.min(FIRST_QUESTIONS_MS, live.intervalMs());
            live.dueMs = now.tickMs() + (spreadMs > 0 ? random.nextLong(spreadMs) : 0);
            if (service.rhythm().trapTimeoutMs() > 0) {
                live.silentMs = now.tickMs() + service.rhythm().trapTimeoutMs();
            }
            board.services.put(service.name(), live);
        }
    }

    /** Returns the startup alerts. */
    public List<Effect> startupAlerts(Now now) {
        board.services.values().forEach(live -> board.tell(live, Occurrence.startup(), now));
        return board.taken();
    }

    /** Handles an input and returns the resulting effects. */
    public List<Effect> on(Input input, Now now) {
        switch (input) {
            case Input.Tick _ -> {
                // Deadlines are processed below for every input.
            }
            case Input.Answered answer -> answered(answer, now);
            case Input.Trapped trap -> trapped(trap, now);
            case Input.Acknowledge order -> orders.acknowledge(order, now);
            case Input.EnableService order -> orders.enable(order, now);
            case Input.EnableWatch order -> orders.enable(order, now);
            case Input.EnableHost order -> orders.enable(order, now);
            case Input.TestMonitor order -> orders.test(order, now);
            case Input.TestAlert order -> orders.test(order, now);
            case Input.Run order -> orders.run(order.running());
        }
        pass(now);
        return board.taken();
    }

    /** Returns the state to persist. */
    public Memory memory() {
        Map<ServiceName, Remembered> all = new LinkedHashMap<>();
        board.services.forEach((name, live) -> all.put(name, live.remembered()));
        return new Memory(all, board.switches.hosts(), board.switches.watches());
    }

    /** Returns whether checks are running. */
    public boolean isRunning() {
        return board.switches.isRunning();
    }

    /** Returns the status of all services in file order. */
    public List<ServiceView> views(Now now) {
        return board.services.values().stream()
                .map(live -> ServiceView.of(live, board.switches.isDisabled(live), now))
                .toList();
    }

    /** Returns the monotonic time at which the next {@link Input.Tick} is due, or Long.MAX_VALUE for never. */
    public long nextMs() {
        long next = Long.MAX_VALUE;
        if (board.switches.isRunning()) {
            for (Live live : board.services.values()) {
                next = Math.min(next, Math.min(live.silentMs, live.trapOverMs));
                if (isAsked(live)) {
                    next = Math.min(next, live.dueMs);
                }
            }
        }
        return next;
    }

    private static boolean isAsked(Live live) {
        return !live.running
                && live.service.monitor().isPresent()
                && live.service.rhythm().intervalMs() > 0;
    }

    /** Processes all deadlines that have passed. */
    private void pass(Now now) {
        if (!board.switches.isRunning()) {
            board.services.values().forEach(live -> board.measured(live, Presence.UNKNOWN));
            return;
        }
        boolean excluded = board.config.settings().excluded().includes(now.wall());
        for (Live live : board.services.values()) {
            if (live.silentMs <= now.tickMs()) {
                fellSilent(live, excluded, now);
            }
            if (live.trapOverMs <= now.tickMs()) {
                live.trapOverMs = Long.MAX_VALUE;
                live.become(Status.OK, now.ms());
                board.measured(live, Presence.UP);
            }
            if (isAsked(live) && live.dueMs <= now.tickMs()) {
                ask(live, excluded, now);
            }
        }
    }

    private void fellSilent(Live live, boolean excluded, Now now) {
        long timeoutMs = live.service.rhythm().trapTimeoutMs();
        live.silentMs = now.tickMs() + timeoutMs;
        if (!excluded) {
            String text = "trap timeout\ntrap timeout after %ds\n".formatted(timeoutMs / SECOND_MS);
            results.take(live, Occurrence.silence(1, text), now);
        }
    }

    private void ask(Live live, boolean excluded, Now now) {
        int most = board.config.settings().mostProcesses();
        boolean planned = excluded || live.service.excluded().includes(now.wall());
        boolean held = !planned && !board.holds(live, Needs::monitor, now);
        if (planned || held) {
            board.measured(live, planned ? Presence.PLANNED : Presence.UNKNOWN);
        }
        if (planned
                || held
                || (most > 0
                        && board.services.values().stream().filter(each -> each.running).count()
                                >= most)) {
            live.dueMs = now.tickMs() + LOOK_AGAIN_MS;
            return;
        }
        Invocation monitor = live.service.monitor().orElseThrow();
        List<String> hosts = monitor.withHosts() ? board.askedHosts(live) : List.of();
        if (monitor.withHosts() && hosts.isEmpty() && !live.service.allowEmptyGroup()) {
            board.add(new Effect.Log(false, live.service.name() + ": no hosts to check"));
            board.measured(live, Presence.PLANNED);
            live.dueMs = now.tickMs() + live.intervalMs();
            return;
        }
        live.running = true;
        live.askedMs = now.tickMs();
        board.add(new Effect.Ask(live.service, monitor, hosts, Variables.ofMonitor(live)));
    }

    private void answered(Input.Answered answer, Now now) {
        Live live = board.services.get(answer.service());
        if (live == null || !live.running) {
            return;
        }
        live.running = false;
        results.take(live, Occurrence.failure(answer.exit(), answer.output()), now);
        long skewMs = live.service.rhythm().skewMs();
        long offMs = skewMs == 0 ? 0 : random.nextLong(-skewMs, skewMs + 1);
        long nextMs = live.askedMs + live.intervalMs() + offMs;
        // A check that overran its interval is followed by a full interval's pause.
        live.dueMs = nextMs > now.tickMs() ? nextMs : now.tickMs() + live.intervalMs();
    }

    private void trapped(Input.Trapped trap, Now now) {
        Live live = receiver(trap.service());
        if (live == null) {
            board.add(
                    new Effect.Log(
                            true, "received a trap for unknown service %s".formatted(trap.service())));
            return;
        }
        live.lastTrapMs = now.ms();
        if (live.service.rhythm().trapTimeoutMs() > 0) {
            live.silentMs = now.tickMs() + live.service.rhythm().trapTimeoutMs();
        }
        if (live.service.rhythm().trapDurationMs() > 0) {
            live.trapOverMs = now.tickMs() + live.service.rhythm().trapDurationMs();
        }
        live.intended = live.service.name().equals(trap.service()) ? "" : trap.service().toString();
        results.take(live, Occurrence.trap(trap.status(), trap.output()), now);
        live.intended = "";
    }

    /** Returns the service that receives a trap: the named one, or the default service for unknown groups. */
    private @Nullable Live receiver(ServiceName name) {
        boolean watched =
                board.services.keySet().stream().anyMatch(e -> e.group().equals(name.group()));
        ServiceName meant = watched ? name : new ServiceName(DEFAULT, name.service());
        Live live = board.services.get(meant);
        return live != null || watched
                ? live
                : board.services.get(new ServiceName(DEFAULT, DEFAULT));
    }
}
