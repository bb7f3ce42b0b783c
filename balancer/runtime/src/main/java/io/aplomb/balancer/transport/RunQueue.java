package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.LoopTuning;
import io.aplomb.balancer.model.LoopTuning.Profiling;
import io.netty.channel.Channel;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Queue that defers the events of one round in order to sort them by priority, run them in batches
 * and time them. Every event runs in its own round, so none starves. Unless the configuration
 * enables one of these three features, the queue is inactive and events bypass it.
 *
 * <p>Confined to one event loop.
 */
public final class RunQueue {

    // Manual 3.2 "profiling.tasks": the thresholds at which "auto" turns on and off, and the
    // averaging window.
    private static final long SLOW_ROUND_NS = 1_000_000;
    private static final long FAST_ROUND_NS = 990_000;
    private static final int AVERAGED_ROUNDS = 1_024;

    /** Rank offset that sorts after every {@code nice} value. */
    private static final int BULK_RANK = 4_096;

    private final Runnable flush;
    private final LongSupplier clockNs;
    private final IntObjectMap<Owner> owners = new IntObjectHashMap<>();
    private final List<Event> ready = new ArrayList<>();
    private final Map<Kind, Task> totals = new EnumMap<>(Kind.class);
    private final Owner unassigned = new Owner(Kind.OTHER_IO, new Task(0));
    private LoopTuning tuning = LoopTuning.DEFAULT;
    private Profiling profiling = Profiling.OFF;
    private boolean active;
    private boolean measuring;
    private long averageRoundNs;

    /**
     * The owner of the current timed event, or null between events. The next field is that event's
     * queueing delay.
     */
    private @Nullable Owner running;

    private long waitedNs;

    /** Source of an event. */
    public enum Kind {
        CLIENT_IO,
        SERVER_IO,
        /** Accepting, connecting, handshakes, the runtime sockets. */
        OTHER_IO
    }

    /** Totals for one kind of event since profiling was enabled. */
    public record Total(Kind kind, long calls, long cpuNs, long latencyNs) {}

    /** Measurements of one loop, and whether it is currently measuring. */
    public record Profile(Profiling mode, boolean measuring, List<Total> totals) {}

    private record Owner(Kind kind, Task task) {}

    /** Queued event; lower ranks run first. */
    private record Event(Owner owner, int rank, Runnable work) {}

    /**
     * Creates a queue.
     *
     * @param flush sends the data that events have written
     */
    RunQueue(Runnable flush, LongSupplier clockNs) {
        this.flush = flush;
        this.clockNs = clockNs;
    }

    void configure(LoopTuning newTuning) {
        tuning = newTuning;
        profile(newTuning.profiling());
    }

    /** Sets the profiling mode. Turning it on clears earlier measurements. */
    void profile(Profiling mode) {
        profiling = mode;
        measuring = mode == Profiling.ON;
        active =
                mode != Profiling.OFF
                        || tuning.prioritized()
                        || tuning.lowLatency()
                        || tuning.batchEvents() > 0;
        if (measuring) {
            totals.clear();
        }
    }

    Profile profile() {
        List<Total> all = new ArrayList<>();
        totals.forEach(
                (kind, sum) -> all.add(new Total(kind, sum.calls(), sum.cpuNs(), sum.latencyNs())));
        return new Profile(profiling, measuring, all);
    }

    public boolean isActive() {
        return active;
    }

    boolean pollsBusily() {
        return tuning.busyPolling();
    }

    /**
     * Creates the task of a new stream, and charges the current event and the client socket's
     * events to it.
     */
    public Task startTask(Channel client, int nice) {
        Task task = new Task(nice);
        assign(client, Kind.CLIENT_IO, task);
        if (running != null) {
            running = new Owner(Kind.CLIENT_IO, task);
            task.called(waitedNs);
        }
        return task;
    }

    /**
     * Charges a socket's events to a task. Does nothing for an HTTP/2 stream, which has no socket
     * of its own.
     */
    public void assign(Channel channel, Kind kind, @Nullable Task task) {
        if (task != null && channel instanceof UnixChannel socket && socket.isOpen()) {
            assign(socket.fd().intValue(), kind, task);
        }
    }

    void assign(int descriptor, Kind kind, Task task) {
        owners.put(descriptor, new Owner(kind, task));
    }

    void forget(int descriptor) {
        owners.remove(descriptor);
    }

    void add(int descriptor, Runnable work) {
        Owner owner = Objects.requireNonNullElse(owners.get(descriptor), unassigned);
        owner.task.queued();
        boolean last = tuning.lowLatency() && owner != unassigned && owner.task.isBulk();
        ready.add(new Event(owner, owner.task.nice() + (last ? BULK_RANK : 0), work));
    }

    /**
     * Runs all queued events. The output of higher-priority events is flushed before the others
     * run.
     */
    void run() {
        if (ready.isEmpty()) {
            return;
        }
        long startNs = clockNs.getAsLong();
        ready.sort(Comparator.comparingInt(Event::rank));
        int batch = 0;
        int rank = ready.getFirst().rank();
        for (Event event : ready) {
            if (event.rank() != rank || (batch > 0 && batch == tuning.batchEvents())) {
                flush.run();
                batch = 0;
                rank = event.rank();
            }
            batch++;
            if (measuring) {
                runTimed(event, startNs);
            } else {
                runGuarded(event);
            }
        }
        ready.clear();
        if (profiling == Profiling.AUTO) {
            averageRoundNs += (clockNs.getAsLong() - startNs - averageRoundNs) / AVERAGED_ROUNDS;
            measuring = averageRoundNs >= (measuring ? FAST_ROUND_NS : SLOW_ROUND_NS);
        }
    }

    private void runTimed(Event event, long roundStartNs) {
        long startNs = clockNs.getAsLong();
        waitedNs = startNs - roundStartNs;
        running = event.owner;
        running.task.called(waitedNs);
        runGuarded(event);
        long elapsedNs = clockNs.getAsLong() - startNs;
        running.task.ran(elapsedNs);
        Task total = totals.computeIfAbsent(running.kind, _ -> new Task(0));
        total.called(waitedNs);
        total.ran(elapsedNs);
        running = null;
    }

    /**
     * Runs an event. As in Netty's own loop, an exception from one connection must not terminate
     * the thread.
     */
    private static void runGuarded(Event event) {
        try {
            event.work.run();
        } catch (RuntimeException | Error bug) {
            PipelineErrors.reportBug("an event has failed", bug);
        }
    }
}
