package io.aplomb.daemon.platform;

import io.aplomb.doctor.Doctor.MachineResponse;
import io.aplomb.doctor.LocalDiagnostics;
import io.aplomb.doctor.RemoteMachines;
import io.aplomb.host.process.ProgramVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the doctor on all machines and caches the results for the console's viewers. An examination
 * listens for adverts, resolves names and writes to disk, which can take too long to wait for. A
 * machine that has not finished is reported with its previous result, and a later call gets the new
 * one. Thread-safe.
 */
final class FindingsCache {

    /** Keeps the response under two seconds, including the query for the machine list. */
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** Results this recent are reused for repeated or concurrent requests. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(5);

    /** Older results are not shown. */
    private static final long STALE_NS = TimeUnit.MINUTES.toNanos(2);

    private final LocalDiagnostics doctor;
    private final RemoteMachines machines;
    private final boolean french;
    private final Map<String, MachineState> states = new HashMap<>();

    /** One machine's last result and its examination in progress, if any. */
    private static final class MachineState {
        private @Nullable MachineResponse last;
        private long lastNs;
        private @Nullable CompletableFuture<MachineResponse> next;
    }

    /**
     * @param machines the machines to examine
     */
    FindingsCache(
            Map<String, String> environment, String self, RemoteMachines machines, boolean french) {
        this.doctor = new LocalDiagnostics(environment, self, ProgramVersion.number());
        this.machines = machines;
        this.french = french;
    }

    /** Returns the findings as JSON. */
    synchronized String get() throws IOException {
        long nowNs = System.nanoTime();
        List<String> names = machines.names();
        states.keySet().retainAll(names);
        for (String name : names) {
            MachineState state = states.computeIfAbsent(name, _ -> new MachineState());
            if (state.next == null && (state.last == null || nowNs - state.lastNs > FRESH_NS)) {
                state.next = startExamination(name);
            }
        }
        List<MachineResponse> answers = new ArrayList<>();
        for (String name : names) {
            answers.add(
                    answer(
                            name,
                            states.getOrDefault(name, new MachineState()),
                            nowNs + TIMEOUT_NS));
        }
        return doctor.json(answers, french);
    }

    private CompletableFuture<MachineResponse> startExamination(String name) {
        CompletableFuture<MachineResponse> answer = new CompletableFuture<>();
        Thread.ofVirtual()
                .name("doctor-" + name)
                .start(() -> {
                    try {
                        answer.complete(ask(name));
                    } finally {
                        // After an Error, the next call must be able to start another
                        // examination.
                        answer.complete(new MachineResponse.Unreachable(name, "internal error"));
                    }
                });
        return answer;
    }

    private MachineResponse ask(String name) {
        long askedMs = System.currentTimeMillis();
        try {
            String report =
                    machines.call(
                            name, LocalDiagnostics.REPORT, new LocalDiagnostics.Language(french));
            return new MachineResponse.Examined(name, report, askedMs, System.currentTimeMillis());
        } catch (IOException | RuntimeException unreachable) {
            return new MachineResponse.Unreachable(name, String.valueOf(unreachable.getMessage()));
        }
    }

    private static MachineResponse answer(String name, MachineState state, long untilNs) {
        CompletableFuture<MachineResponse> next = state.next;
        if (next != null) {
            try {
                long leftNs = Math.max(0, untilNs - System.nanoTime());
                state.last = next.get(leftNs, TimeUnit.NANOSECONDS);
                state.lastNs = System.nanoTime();
                state.next = null;
            } catch (TimeoutException busy) {
                // A later call picks up the result.
            } catch (ExecutionException impossible) {
                throw new IllegalStateException(impossible);
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        }
        MachineResponse known = state.last;
        return known != null && System.nanoTime() - state.lastNs < STALE_NS
                ? known
                : new MachineResponse.Busy(name);
    }
}
