package io.aplomb.doctor;

import io.aplomb.doctor.Doctor.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Requests the doctor's report from all other machines in parallel. */
final class Rounds {
    /** An examination listens for adverts, resolves names and writes to disk, all of which is slow on an unhealthy machine. */
    private static final long PATIENCE_S = 30;

    private Rounds() {}

    static List<Answer> make(Machines machines, boolean french) {
        List<Answer> answers = new ArrayList<>();
        List<String> names;
        try {
            names = machines.names();
        } catch (IOException hidden) {
            return answers;
        }
        List<Future<Answer>> asked = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            names.forEach(name -> asked.add(threads.submit(() -> ask(machines, name, french))));
            long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
            for (int i = 0; i < names.size(); i++) {
                answers.add(answer(names.get(i), asked.get(i), endNs));
            }
            List<Runnable> _ = threads.shutdownNow();
        }
        return answers;
    }

    private static Answer answer(String name, Future<Answer> asked, long endNs) {
        try {
            return asked.get(Math.max(0, endNs - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            return new Answer.Silent(name, "no answer within %d s".formatted(PATIENCE_S));
        } catch (ExecutionException failed) {
            return new Answer.Silent(name, String.valueOf(failed.getCause()));
        } catch (InterruptedException gone) {
            Thread.currentThread().interrupt();
            return new Answer.Silent(name, "interrupted");
        }
    }

    private static Answer ask(Machines machines, String name, boolean french) {
        long askedMs = System.currentTimeMillis();
        try {
            String report = machines.ask(name, HouseDoctor.question(french));
            return new Answer.Examined(name, report, askedMs, System.currentTimeMillis());
        } catch (IOException silent) {
            return new Answer.Silent(name, String.valueOf(silent.getMessage()));
        }
    }
}
