package io.aplomb.system.cluster.lab;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writer that continuously changes the configuration, on each machine in turn, and records the
 * accepted changes, which must never be lost. Each change adds a cluster property. Thread-safe.
 */
final class WriteLoad implements AutoCloseable {
    private static final int PAUSE_MS = 700;

    /** Keeps a suspended or isolated machine from holding up the changes on the others. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final List<LabMachine> machines;
    private final Thread thread;
    private final Set<String> accepted = new ConcurrentSkipListSet<>();
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicInteger count = new AtomicInteger();

    private WriteLoad(List<LabMachine> machines) {
        this.machines = List.copyOf(machines);
        this.thread = Thread.ofPlatform().name("writer").unstarted(this::run);
    }

    /** Starts the writer. */
    static WriteLoad start(List<LabMachine> machines) {
        WriteLoad load = new WriteLoad(machines);
        load.thread.start();
        return load;
    }

    private void run() {
        try {
            for (int turn = 0; ; turn++) {
                write(machines.get(turn % machines.size()), TIMEOUT);
                Polling.pause(PAUSE_MS);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Makes one change on a machine, and returns whether it was accepted in time. */
    boolean write(LabMachine machine, Duration timeout) {
        String property = "written-%06d".formatted(attempts.incrementAndGet());
        try {
            AdminSocket socket = AdminSocket.of(machine).within(timeout);
            if (!socket.ask("pcs", "property", "set", property + "=yes", "--force").succeeded()) {
                return false;
            }
        } catch (IOException unacknowledged) {
            return false;
        }
        accepted.add(property);
        count.incrementAndGet();
        return true;
    }

    /** Returns the number of accepted changes. */
    int count() {
        return count.get();
    }

    /** Returns the properties that the configuration must have, oldest first. */
    List<String> accepted() {
        return List.copyOf(accepted);
    }

    /** Stops requiring these properties, so that they can be deleted. */
    void forget(Collection<String> properties) {
        properties.forEach(accepted::remove);
    }

    @Override
    public void close() {
        thread.interrupt();
        Polling.join(thread);
    }
}
