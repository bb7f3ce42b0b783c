package io.aplomb.platform.remote;

import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The result of examining several machines at once. Those for which {@code ssh} may have a question
 * are then examined in turn. Immutable.
 *
 * @param machines those that have answered, in the given order
 * @param problems why the others have not
 */
record Survey(List<RemoteMachine> machines, List<String> problems) {
    /** Each connection is a process, and an agent signs for one at a time. */
    private static final int MAX_CONNECTIONS = 8;

    /** The examination of one machine. */
    interface Probe {
        RemoteMachine examine(Ssh ssh) throws IOException, InterruptedException;
    }

    static Survey of(List<Ssh> all, Probe probe) throws IOException, InterruptedException {
        List<Callable<Optional<RemoteMachine>>> attempts = new ArrayList<>();
        all.forEach(ssh -> attempts.add(() -> withoutQuestions(ssh, probe)));
        List<Future<Optional<RemoteMachine>>> results;
        try (ExecutorService threads = Executors.newFixedThreadPool(MAX_CONNECTIONS)) {
            results = threads.invokeAll(attempts);
        }
        List<RemoteMachine> machines = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            try {
                Optional<RemoteMachine> found = result(results.get(i));
                machines.add(found.isPresent() ? found.get() : probe.examine(all.get(i)));
            } catch (Ssh.RestrictedException refused) {
                throw refused;
            } catch (IOException failed) {
                problems.add(String.valueOf(failed.getMessage()));
            }
        }
        return new Survey(List.copyOf(machines), List.copyOf(problems));
    }

    /** Returns nothing if an attempt with questions may succeed. */
    private static Optional<RemoteMachine> withoutQuestions(Ssh ssh, Probe probe)
            throws IOException, InterruptedException {
        Optional<Ssh> silent = ssh.withoutQuestions();
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        long startMs = SystemClock.nowMs();
        try {
            RemoteMachine found = probe.examine(silent.get());
            return Optional.of(new RemoteMachine(ssh, found.facts(), found.requirements()));
        } catch (IOException failed) {
            if (failed instanceof Ssh.RestrictedException
                    || SystemClock.nowMs() - startMs >= Ssh.CONNECT_LIMIT.toMillis()) {
                throw failed;
            }
            return Optional.empty();
        }
    }

    private static <T> T result(Future<T> attempt) throws IOException, InterruptedException {
        try {
            return attempt.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException(failed.getCause());
        }
    }
}
