package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Controller;
import io.aplomb.cluster.controller.Effect;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.Now;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that drives a node's {@link Controller}: it delivers inputs in order with the current time and applies the effects. */
final class ControlLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlLoop.class);
    private static final long BUSY_MS = 10;
    private static final long QUIET_MS = 50;
    private static final long END_MS = 5_000;

    private final LinkedBlockingQueue<Input> inputs = new LinkedBlockingQueue<>();
    private final Controller controller;
    private final Supplier<List<Input>> look;
    private final Consumer<Effect> effects;
    private final Consumer<Throwable> defect;
    private final Thread thread;
    private volatile boolean ended;

    /** Creates a loop. @param look polls for inputs that are not pushed; they are delivered first in each iteration, because queued inputs are older @param effects applies the controller's effects, and must not block @param defect receives any error that terminates the thread, which would otherwise leave a node that looks alive but does nothing */
    ControlLoop(
            String name,
            Controller controller,
            Supplier<List<Input>> look,
            Consumer<Effect> effects,
            Consumer<Throwable> defect) {
        this.controller = controller;
        this.look = look;
        this.effects = effects;
        this.defect = defect;
        this.thread = Thread.ofPlatform().name("control-" + name).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** Queues an input. May be called from any thread. */
    void tell(Input input) {
        inputs.add(input);
    }

    private void run() {
        try {
            while (!ended) {
                long wait = controller.isBusy() ? BUSY_MS : QUIET_MS;
                Input next = inputs.poll(wait, TimeUnit.MILLISECONDS);
                look.get().forEach(this::step);
                step(next == null ? new Input.Tick() : next);
            }
        } catch (InterruptedException asked) {
            LOG.debug("the controller is stopping");
        } catch (RuntimeException | Error fault) {
            defect.accept(fault);
        }
    }

    private void step(Input input) {
        Now now = new Now(System.nanoTime(), System.currentTimeMillis(), ZoneId.systemDefault());
        try {
            controller.on(input, now).forEach(effects);
        } catch (RuntimeException | Error fault) {
            LOG.error("the controller failed on input {}", input);
            throw fault;
        }
    }

    @Override
    public void close() {
        ended = true;
        thread.interrupt();
        try {
            if (!Thread.currentThread().equals(thread)) {
                thread.join(END_MS);
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        }
    }
}
