package io.aplomb.doctor;

import io.aplomb.doctor.Doctor.MachineResponse;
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
final class RemoteDiagnostics {
    /**
     * An examination listens for adverts, resolves names and writes to disk, all of which is slow
     * on an unhealthy machine.
     */
    private static final long TIMEOUT_S = 30;

    private RemoteDiagnostics() {}

    static List<MachineResponse> collect(RemoteMachines machines, boolean french) {
        List<MachineResponse> responses = new ArrayList<>();
        List<String> names;
        try {
            names = machines.names();
        } catch (IOException unavailable) {
            return responses;
        }
        List<Future<MachineResponse>> pending = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            names.forEach(name -> pending.add(threads.submit(() -> ask(machines, name, french))));
            long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
            for (int i = 0; i < names.size(); i++) {
                responses.add(await(names.get(i), pending.get(i), deadlineNs));
            }
            threads.shutdownNow();
        }
        return responses;
    }

    private static MachineResponse await(
            String name, Future<MachineResponse> pending, long deadlineNs) {
        try {
            return pending.get(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            return new MachineResponse.Unreachable(
                    name, "no answer within %d s".formatted(TIMEOUT_S));
        } catch (ExecutionException failed) {
            return new MachineResponse.Unreachable(name, String.valueOf(failed.getCause()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new MachineResponse.Unreachable(name, "interrupted");
        }
    }

    private static MachineResponse ask(RemoteMachines machines, String name, boolean french) {
        long askedMs = System.currentTimeMillis();
        try {
            String report =
                    machines.call(
                            name, LocalDiagnostics.REPORT, new LocalDiagnostics.Language(french));
            return new MachineResponse.Examined(name, report, askedMs, System.currentTimeMillis());
        } catch (IOException unreachable) {
            return new MachineResponse.Unreachable(name, String.valueOf(unreachable.getMessage()));
        }
    }
}
