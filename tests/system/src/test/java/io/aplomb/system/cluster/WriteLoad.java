package io.aplomb.system.cluster;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Writer that continuously changes the configuration, on each machine in turn, and records the
 * accepted changes, which must never be lost.
 */
public final class WriteLoad implements AutoCloseable {
    private static final String PREFIX = "written-";
    private static final int PAUSE_MS = 200;

    private final ClusterLab lab;
    private final Thread thread;
    private final NavigableSet<Integer> accepted = new TreeSet<>();
    private volatile boolean stopped;

    private WriteLoad(ClusterLab lab) {
        this.lab = lab;
        this.thread = Thread.ofPlatform().name("writer").unstarted(this::run);
    }

    /** Starts the writer. */
    public static WriteLoad start(ClusterLab lab) {
        WriteLoad load = new WriteLoad(lab);
        load.thread.start();
        return load;
    }

    private void run() {
        List<LabMachine> machines = lab.machines();
        try {
            for (int number = 1; !stopped; number++) {
                LabMachine machine = machines.get(number % machines.size());
                if (machine.isOn()) {
                    write(machine, number);
                }
                Polling.pause(PAUSE_MS);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(LabMachine machine, int number) {
        String target = lab.machines().getFirst().name();
        try {
            ProgramResult outcome =
                    lab.run(machine, "node", "attribute", target, PREFIX + number + "=yes");
            if (outcome.exitCode() == 0) {
                synchronized (this) {
                    accepted.add(number);
                }
            }
        } catch (IOException | AssertionError died) {
            // The machine lost power in the meantime, so the change was not acknowledged.
        }
    }

    /** Returns the number of accepted changes. */
    public synchronized int count() {
        return accepted.size();
    }

    /** Returns the accepted changes that are missing from a configuration's text. */
    public synchronized List<Integer> missingIn(String configuration) {
        return accepted.stream()
                .filter(number -> !configuration.contains("\"" + PREFIX + number + "\""))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public void close() {
        stopped = true;
        Polling.join(thread);
    }
}
