package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Controller;
import io.aplomb.cluster.controller.Effect;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.Now;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that drives a node's {@link Controller}: it delivers inputs in order with the current
 * time and applies the effects.
 */
final class ControlLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlLoop.class);
    private static final long BUSY_TICK_MS = 10;
    private static final long IDLE_TICK_MS = 50;

    /** Exceeds the interval of the watchdog's statuses, which wake the loop of a node at rest. */
    private static final long RESTING_TICK_MS = 300;

    /** Time after an event in which the controller's retries and short delays may be due. */
    private static final long SETTLING_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long SHUTDOWN_TIMEOUT_MS = 5_000;

    private final LinkedBlockingQueue<Input> inputs = new LinkedBlockingQueue<>();
    private final Controller controller;
    private final Supplier<List<Input>> polledInputs;
    private final BooleanSupplier atRest;
    private final Consumer<Effect> effects;
    private final Consumer<Throwable> onFatalError;
    private final Thread thread;
    private long lastEventNs = System.nanoTime();
    private volatile boolean ended;

    /**
     * Creates a loop.
     *
     * @param polledInputs polls for inputs that are not pushed; they are delivered first in each
     *     iteration, because queued inputs are older
     * @param atRest whether no timeout is running that needs frequent ticks
     * @param effects applies the controller's effects, and must not block
     * @param onFatalError receives any error that terminates the thread, which would otherwise
     *     leave a node that looks alive but does nothing
     */
    ControlLoop(
            String name,
            Controller controller,
            Supplier<List<Input>> polledInputs,
            BooleanSupplier atRest,
            Consumer<Effect> effects,
            Consumer<Throwable> onFatalError) {
        this.atRest = atRest;
        this.controller = controller;
        this.polledInputs = polledInputs;
        this.effects = effects;
        this.onFatalError = onFatalError;
        this.thread = Thread.ofPlatform().name("control-" + name).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** Queues an input. May be called from any thread. */
    void submit(Input input) {
        inputs.add(input);
    }

    private void run() {
        try {
            while (!ended) {
                Input next = inputs.poll(tickMs(), TimeUnit.MILLISECONDS);
                polledInputs.get().forEach(this::step);
                if (next != null && !(next instanceof Input.LeaseChanged)) {
                    lastEventNs = System.nanoTime();
                }
                step(next == null ? new Input.Tick() : next);
            }
        } catch (InterruptedException interrupted) {
            LOG.debug("the controller is stopping");
        } catch (RuntimeException | Error failure) {
            onFatalError.accept(failure);
        }
    }

    private long tickMs() {
        boolean recent = System.nanoTime() - lastEventNs < SETTLING_NS;
        if (controller.isBusy()) {
            // A node can wait for a quorum or for a slow operation for a long time.
            return recent ? BUSY_TICK_MS : IDLE_TICK_MS;
        }
        return !recent && atRest.getAsBoolean() ? RESTING_TICK_MS : IDLE_TICK_MS;
    }

    private void step(Input input) {
        Now now = new Now(System.nanoTime(), System.currentTimeMillis(), ZoneId.systemDefault());
        try {
            controller.on(input, now).forEach(effects);
        } catch (RuntimeException | Error failure) {
            LOG.error("the controller failed on input {}", input);
            throw failure;
        }
    }

    @Override
    public void close() {
        ended = true;
        thread.interrupt();
        try {
            if (!Thread.currentThread().equals(thread)) {
                thread.join(SHUTDOWN_TIMEOUT_MS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
