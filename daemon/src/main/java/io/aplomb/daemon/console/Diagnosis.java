package io.aplomb.daemon.console;

import io.aplomb.doctor.Doctor.Answer;
import io.aplomb.doctor.HouseDoctor;
import io.aplomb.doctor.Machines;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.host.text.SpokenLanguage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Runs the doctor on all machines and caches the results for the console's viewers. An examination listens for adverts, resolves names and writes to disk, which can take too long to wait for. A machine that has not finished is reported with its previous result, and a later call gets the new one. Thread-safe. */
final class Diagnosis {

    /** Keeps the response under two seconds, including the query for the machine list. */
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** Results this recent are reused for repeated or concurrent requests. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(5);

    /** Older results are not shown. */
    private static final long STALE_NS = TimeUnit.MINUTES.toNanos(2);

    private final HouseDoctor doctor;
    private final Machines machines;
    private final boolean french;
    private final Map<String, Visit> visits = new HashMap<>();

    /** One machine's last result and its examination in progress, if any. */
    private static final class Visit {
        private @Nullable Answer last;
        private long lastNs;
        private @Nullable CompletableFuture<Answer> next;
    }

    /** @param machines the machines to examine */
    Diagnosis(Map<String, String> environment, String self, Machines machines) {
        this.doctor = new HouseDoctor(environment, self, ProgramVersion.number());
        this.machines = machines;
        this.french = SpokenLanguage.isFrench(Optional.empty(), environment);
    }

    /** Returns the findings as JSON. */
    synchronized String get() throws IOException {
        long nowNs = System.nanoTime();
        List<String> names = machines.names();
        visits.keySet().retainAll(names);
        for (String name : names) {
            Visit visit = visits.computeIfAbsent(name, _ -> new Visit());
            if (visit.next == null && (visit.last == null || nowNs - visit.lastNs > FRESH_NS)) {
                visit.next = begin(name);
            }
        }
        List<Answer> answers = new ArrayList<>();
        for (String name : names) {
            answers.add(answer(name, visits.getOrDefault(name, new Visit()), nowNs + PATIENCE_NS));
        }
        return doctor.json(answers, french);
    }

    private CompletableFuture<Answer> begin(String name) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        Thread.ofVirtual().name("doctor-" + name).start(() -> answer.complete(ask(name)));
        return answer;
    }

    private Answer ask(String name) {
        long askedMs = System.currentTimeMillis();
        try {
            String report = machines.ask(name, HouseDoctor.question(french));
            return new Answer.Examined(name, report, askedMs, System.currentTimeMillis());
        } catch (IOException | RuntimeException silent) {
            return new Answer.Silent(name, String.valueOf(silent.getMessage()));
        }
    }

    private static Answer answer(String name, Visit visit, long untilNs) {
        CompletableFuture<Answer> next = visit.next;
        if (next != null) {
            try {
                long leftNs = Math.max(0, untilNs - System.nanoTime());
                visit.last = next.get(leftNs, TimeUnit.NANOSECONDS);
                visit.lastNs = System.nanoTime();
                visit.next = null;
            } catch (TimeoutException busy) {
                // A later call picks up the result.
            } catch (ExecutionException impossible) {
                throw new IllegalStateException(impossible);
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        }
        Answer known = visit.last;
        return known != null && System.nanoTime() - visit.lastNs < STALE_NS
                ? known
                : new Answer.Busy(name);
    }
}
