package io.aplomb.platform.drill.run;

import io.aplomb.platform.drill.Injection;
import io.aplomb.platform.drill.Round;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Causes the faults of a round in a lab, and repairs them. Thread-safe. */
record Injector(DrillSite site, LabControl lab, ServiceWatch watch, Consumer<String> out) {
    /** Returns, once all is repaired, the number of faults that had a target. */
    int run(Round round) throws IOException, InterruptedException {
        int caused = 0;
        long lastMs = 0;
        for (Round.Timed each : round.faults()) {
            TimeUnit.MILLISECONDS.sleep(each.atMs() - lastMs);
            lastMs = each.atMs();
            try {
                watch.begin(each.fault());
                begin(each.fault());
                caused++;
            } catch (IOException absent) {
                // An earlier fault, or the task, may have stopped the server.
                out.accept(
                        "could not %s: %s"
                                .formatted(each.fault().description(), absent.getMessage()));
            }
        }
        if (round.holdMs() > 0) {
            watch.hold(Duration.ofMillis(round.holdMs()));
        }
        repair(round, lastMs);
        watch.end(_ -> true);
        return caused;
    }

    private void begin(Injection fault) throws IOException, InterruptedException {
        switch (fault.kind()) {
            case KILL_SERVER -> site.machine(fault.machine()).kill(fault.port());
            case BLACKOUT -> {
                // No machine may outlive another for long enough to act on its loss.
                onAll(Injection.Kind.PAUSE);
                onAll(Injection.Kind.POWER);
            }
            default -> lab.inject(fault);
        }
    }

    private void onAll(Injection.Kind kind) throws InterruptedException {
        List<Callable<Boolean>> all = new ArrayList<>();
        for (String machine : site.platform().machines().keySet()) {
            all.add(after(0, () -> lab.inject(new Injection(kind, machine))));
        }
        // A machine that is off refuses.
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ = threads.invokeAll(all);
        }
    }

    private void repair(Round round, long nowMs) throws IOException, InterruptedException {
        List<Callable<Boolean>> all = new ArrayList<>();
        all.add(after(round.healMs() - nowMs, this::heal));
        round.repairsMs()
                .forEach((machine, atMs) -> all.add(after(atMs - nowMs, () -> repair(machine))));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> each : threads.invokeAll(all)) {
                boolean _ = each.get();
            }
        } catch (ExecutionException failed) {
            throw new IOException(Objects.requireNonNull(failed.getCause()).getMessage(), failed);
        }
    }

    private void repair(String machine) throws IOException {
        lab.repair(machine);
        watch.end(fault -> !fault.kind().isNetwork() && fault.machine().equals(machine));
    }

    private void heal() throws IOException {
        lab.heal();
        watch.end(fault -> fault.kind().isNetwork());
    }

    private interface Action {
        void run() throws IOException;
    }

    private static Callable<Boolean> after(long delayMs, Action action) {
        return () -> {
            TimeUnit.MILLISECONDS.sleep(delayMs);
            action.run();
            return true;
        };
    }
}
