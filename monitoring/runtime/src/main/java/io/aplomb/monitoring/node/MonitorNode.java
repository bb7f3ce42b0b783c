package io.aplomb.monitoring.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventSink;
import io.aplomb.api.platform.Outcome;
import io.aplomb.base.Diagnostic;
import io.aplomb.monitoring.availability.Expectation;
import io.aplomb.monitoring.availability.LedgerLine;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.Effect;
import io.aplomb.monitoring.watch.Input;
import io.aplomb.monitoring.watch.Monitoring;
import io.aplomb.monitoring.watch.Now;
import io.aplomb.monitoring.watch.Presence;
import io.aplomb.monitoring.watch.ServiceView;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runtime for this machine's service monitoring. One thread drives the state machine, while monitors and alerts run on their own threads. Thread-safe. */
public final class MonitorNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.mon");

    /** Interval at which the ledger is marked as valid. A crash loses at most this much measurement. */
    private static final long MARK_MS = 5_000;

    private static final long NS_PER_MS = 1_000_000;
    private static final long LAST_PATIENCE_MS = 10_000;

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final MonitorFiles files;
    private final EventSink events;
    private final Messengers messengers;
    private final Thread thread;

    // Confined to the monitoring thread.
    private final Map<ServiceName, Presence> presences = new HashMap<>();
    private final Deque<String> alerts = new ArrayDeque<>();
    private final Deque<String> failures = new ArrayDeque<>();
    private MonitorConfig config;
    private Monitoring monitoring;
    private Runs runs;
    private Optional<TrapSocket> traps;
    private long markedMs;
    private boolean changed;
    private boolean closing;

    private MonitorNode(MonitorConfig config, MonitorFiles files, EventSink events, String machine)
            throws IOException {
        this.config = config;
        this.files = files;
        this.events = events;
        this.messengers = new Messengers(machine);
        this.monitoring =
                new Monitoring(config, files.memory(), now(), new SecureRandom().nextLong());
        this.runs = runs(config);
        this.traps = traps(config);
        this.thread = Thread.ofPlatform().name("monitoring").unstarted(this::run);
    }

    /** Starts monitoring. @param files the state directory; the node takes ownership @param events receives service failures and recoveries @param machine this machine's name */
    public static MonitorNode start(
            MonitorConfig config, MonitorFiles files, EventSink events, String machine)
            throws IOException {
        MonitorNode node = new MonitorNode(config, files, events, machine);
        node.tasks.add(() -> node.begin(true));
        node.thread.start();
        return node;
    }

    /** Returns diagnostics for the monitors and alerts that cannot run on this machine. */
    public static List<Diagnostic> check(MonitorConfig config) {
        return Programs.check(config);
    }

    private Runs runs(MonitorConfig of) {
        return new Runs(
                ScriptPlaces.of(of.settings().places()),
                messengers,
                answer -> tasks.add(() -> on(answer)));
    }

    /** Opens the trap socket only if a service expects traps. */
    private Optional<TrapSocket> traps(MonitorConfig of) throws IOException {
        boolean wanted =
                of.services().stream()
                        .anyMatch(
                                each ->
                                        each.monitor().isEmpty()
                                                || each.rhythm().trapTimeoutMs() > 0);
        return wanted
                ? Optional.of(
                        TrapSocket.open(
                                of.settings().traps(),
                                TrapSenders.read(ScriptPlaces.authority(of.settings().places())),
                                trap -> tasks.add(() -> on(trap))))
                : Optional.empty();
    }

    private static Now now() {
        return new Now(System.nanoTime() / NS_PER_MS, ZonedDateTime.now(ZoneId.systemDefault()));
    }

    /** Executes a command and waits for its reply. */
    public Outcome say(Input order) {
        return ask(() -> on(order));
    }

    /** Returns the status of all services. */
    public List<ServiceView> views() {
        return ask(() -> monitoring.views(now()));
    }

    /** Returns whether checks are running. */
    public boolean isRunning() {
        return ask(() -> monitoring.isRunning());
    }

    /** Returns the current configuration. */
    public MonitorConfig config() {
        return ask(() -> config);
    }

    /** Returns the recent alerts in Mon's format: type, group, service, epoch second, program, summary. */
    public List<String> alertHistory() {
        return ask(() -> List.copyOf(alerts));
    }

    /** Returns the recent failures: group, service, epoch second, summary. */
    public List<String> failureHistory() {
        return ask(() -> List.copyOf(failures));
    }

    /** Applies a new configuration, keeping the state of the services that remain. */
    public void become(MonitorConfig next) {
        boolean _ =
                ask(
                        () -> {
                            runs.close();
                            traps.ifPresent(TrapSocket::close);
                            monitoring =
                                    new Monitoring(
                                            next,
                                            monitoring.memory(),
                                            now(),
                                            new SecureRandom().nextLong());
                            config = next;
                            runs = runs(next);
                            try {
                                traps = traps(next);
                            } catch (IOException refused) {
                                traps = Optional.empty();
                                LOG.error("{}", refused.getMessage());
                            }
                            begin(next.settings().startupAlertsOnReset());
                            return true;
                        });
    }

    private <T> T ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        tasks.add(
                () -> {
                    try {
                        answer.complete(question.get());
                    } catch (RuntimeException defect) {
                        answer.completeExceptionally(defect);
                    }
                });
        return answer.orTimeout(LAST_PATIENCE_MS, TimeUnit.MILLISECONDS).join();
    }

    private void begin(boolean startupAlerts) {
        long atMs = now().ms();
        List<LedgerLine> lines = new ArrayList<>();
        for (Service service : config.services()) {
            lines.add(expected(service, atMs));
        }
        presences.keySet().removeIf(name -> config.service(name).isEmpty() && gone(name, lines));
        note(lines);
        if (startupAlerts) {
            carryOut(monitoring.startupAlerts(now()));
        }
    }

    private static boolean gone(ServiceName name, List<LedgerLine> lines) {
        lines.add(new LedgerLine.Changed(now().ms(), name, Presence.UNKNOWN, false));
        return true;
    }

    private static LedgerLine expected(Service service, long atMs) {
        return new LedgerLine.Expected(
                atMs,
                service.name(),
                new Expectation(
                        service.objective().layer(),
                        service.objective().target(),
                        service.rhythm().intervalMs()));
    }

    private void run() {
        try {
            while (!closing) {
                step();
            }
        } catch (InterruptedException asked) {
            LOG.debug("monitoring thread interrupted");
        }
    }

    private void step() throws InterruptedException {
        long tickMs = now().tickMs();
        long markMs = markedMs + MARK_MS;
        long waitMs = Math.min(monitoring.nextMs(), markMs) - tickMs;
        Runnable task = tasks.poll(Math.max(0, waitMs), TimeUnit.MILLISECONDS);
        try {
            if (task != null) {
                task.run();
            }
            if (!closing && monitoring.nextMs() <= now().tickMs()) {
                Outcome _ = on(new Input.Tick());
            }
            if (now().tickMs() >= markMs) {
                mark();
            }
        } catch (RuntimeException defect) {
            // A bug that affects one service must not stop the others.
            LOG.error("internal error in the monitoring thread", defect);
        }
    }

    private void mark() {
        markedMs = now().tickMs();
        try {
            files.measured(now().ms());
            if (changed) {
                changed = false;
                files.remember(monitoring.memory());
            }
            if (files.isLarge()) {
                files.sumUp(now().ms());
                List<LedgerLine> lines = new ArrayList<>();
                presences.forEach(
                        (name, presence) ->
                                lines.add(
                                        new LedgerLine.Changed(now().ms(), name, presence, true)));
                files.note(lines);
            }
        } catch (IOException refused) {
            LOG.error("cannot write the availability data: {}", refused.toString());
        }
    }

    private Outcome on(Input input) {
        return carryOut(monitoring.on(input, now()));
    }

    private Outcome carryOut(List<Effect> effects) {
        Outcome outcome = new Outcome(true, "");
        List<LedgerLine> lines = new ArrayList<>();
        List<Effect.Measured> turns = new ArrayList<>();
        for (Effect effect : effects) {
            changed |= !(effect instanceof Effect.Ask);
            switch (effect) {
                case Effect.Ask ask -> runs.ask(ask);
                case Effect.Tell tell -> {
                    remember(alerts, alertLine(tell));
                    runs.tell(tell);
                }
                case Effect.Measured measured -> {
                    lines.add(
                            new LedgerLine.Changed(
                                    now().ms(), measured.service(), measured.presence(), false));
                    turns.add(measured);
                }
                case Effect.Failed failed -> {
                    remember(failures, failed.text());
                    LOG.warn("failure for {}", failed.text());
                }
                case Effect.Recovered recovered ->
                        DowntimeLog.write(config.settings().places(), recovered, now().ms());
                case Effect.Log log -> {
                    if (log.warning()) {
                        LOG.warn("{}", log.text());
                    } else {
                        LOG.info("{}", log.text());
                    }
                }
                case Effect.Reply reply -> outcome = new Outcome(reply.done(), reply.text());
            }
        }
        note(lines);
        // Emit events after the ledger is written, so that listeners find the change in it.
        turns.forEach(this::turned);
        return outcome;
    }

    private void remember(Deque<String> history, String line) {
        history.addLast(line);
        while (history.size() > Math.max(1, config.settings().historyLength())) {
            history.removeFirst();
        }
    }

    private static String alertLine(Effect.Tell tell) {
        String kind =
                switch (tell.kind()) {
                    case "failure" -> "alert";
                    default -> tell.kind() + "alert";
                };
        return "%s %s %s %d %s (%s) %s"
                .formatted(
                        kind,
                        tell.service().group(),
                        tell.service().service(),
                        tell.atMs() / 1000,
                        tell.alert().program(),
                        String.join(" ", tell.alert().words()),
                        Letters.summary(tell));
    }

    /** Reports a state change to the timeline. */
    private void turned(Effect.Measured measured) {
        Presence before =
                Objects.requireNonNullElse(
                        presences.put(measured.service(), measured.presence()), Presence.UNKNOWN);
        if (measured.presence() == Presence.DOWN) {
            events.tell(EventKind.SERVICE_DOWN, measured.service().toString(), measured.summary());
        } else if (before == Presence.DOWN) {
            events.tell(EventKind.SERVICE_BACK, measured.service().toString(), "");
        }
    }

    private void note(List<LedgerLine> lines) {
        if (lines.isEmpty()) {
            return;
        }
        try {
            files.note(lines);
        } catch (IOException refused) {
            LOG.error("cannot write the availability data: {}", refused.toString());
        }
    }

    /** Stops monitoring and saves the state and measurements. */
    @Override
    public void close() throws IOException {
        tasks.add(
                () -> {
                    closing = true;
                    runs.close();
                    traps.ifPresent(TrapSocket::close);
                    changed = true;
                    mark();
                    note(List.of(new LedgerLine.Ended(now().ms())));
                });
        try {
            if (!thread.join(java.time.Duration.ofMillis(LAST_PATIENCE_MS))) {
                thread.interrupt();
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        }
        messengers.close();
        files.close();
    }
}
