package io.aplomb.platform.alarm;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.BackendStatus;
import io.aplomb.api.platform.ProxyStatus.Outcomes;
import io.aplomb.api.platform.ProxyStatus.ServerStatus;
import io.aplomb.api.platform.ProxyStatus.Traffic;
import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import java.util.HashMap;
import java.util.Map;

/**
 * The judgment of one application's requests, from the growth of the balancers' counters in each
 * round. The balancers have already left out what their clients cause. A round without requests
 * proves nothing. Not thread-safe.
 */
final class RequestWatch {
    /** Fewer failures may come from a single visitor of a broken page. */
    private static final int MIN_FAILURES = 5;

    /** This many failures are a sign of an outage if no request succeeds. */
    private static final int MIN_FAILURES_WITHOUT_SUCCESS = 3;

    /** Without any request for five minutes, earlier failures no longer count. */
    private static final int MAX_IDLE_ROUNDS = 60;

    /** Failures that are half a minute apart do not add up to a fault. */
    private static final int MAX_GAP_ROUNDS = 6;

    private Map<String, Counts> previous = Map.of();
    private boolean suspect;
    private int failingRounds;
    private int idleRounds;
    private long failures;

    /** The requests that have accumulated in the failing rounds, and are still open. */
    private long waiting;

    /**
     * The counters of a backend.
     *
     * @param classified false if it counts all errors and open requests, as in the user's own file
     */
    private record Counts(long succeeded, long failed, long open, boolean classified) {
        static Counts of(BackendStatus backend) {
            Outcomes outcomes = backend.outcomes();
            if (outcomes != null) {
                return new Counts(
                        outcomes.succeeded(), outcomes.failed(), outcomes.hanging(), true);
            }
            long answered = 0;
            for (ServerStatus server : backend.servers()) {
                answered += server.traffic().requests() - server.traffic().serverErrors();
            }
            Traffic all = backend.traffic();
            return new Counts(answered, all.serverErrors(), all.sessions(), false);
        }

        Counts since(Counts before) {
            return new Counts(
                    succeeded - before.succeeded,
                    failed - before.failed,
                    open - before.open,
                    classified);
        }

        /**
         * Requests that accumulate count long before their timeout. Without a classification, the
         * open ones include answered WebSockets.
         */
        long failures() {
            return failed + Math.max(0, classified ? open : open - succeeded);
        }
    }

    /** Returns whether the last round showed signs of an outage. */
    boolean isSuspect() {
        return suspect;
    }

    /**
     * Takes the counters of a round, and returns whether most requests fail.
     *
     * @param wasFailing the committed judgment, which may be that of another leader
     */
    boolean update(Map<String, BackendStatus> backends, boolean wasFailing) {
        boolean failing = wasFailing;
        Map<String, Counts> current = new HashMap<>();
        backends.forEach((key, backend) -> current.put(key, Counts.of(backend)));
        long good = 0;
        long bad = 0;
        long opened = 0;
        for (Map.Entry<String, Counts> entry : current.entrySet()) {
            Counts growth =
                    entry.getValue().since(previous.getOrDefault(entry.getKey(), entry.getValue()));
            // A reload may have reset the counters.
            if (growth.succeeded() >= 0 && growth.failed() >= 0) {
                good += growth.succeeded();
                bad += growth.failures();
                opened += growth.open();
            }
        }
        previous = current;

        waiting = Math.max(0, waiting + opened);
        // Clients with a fixed number of connections send nothing more while their requests hang.
        boolean hangs = good == 0 && waiting >= MIN_FAILURES;
        idleRounds = good + bad == 0 ? idleRounds + 1 : 0;
        // A fault begins above half of the requests, and ends at a quarter.
        if ((hangs && idleRounds < MAX_IDLE_ROUNDS) || (failing ? 3 * bad : bad) > good) {
            failingRounds++;
            failures += bad;
            failing |= failingRounds >= AlarmPolicy.FAULT_ROUNDS && failures >= MIN_FAILURES;
        } else if (good > 0 || idleRounds >= (failing ? MAX_IDLE_ROUNDS : MAX_GAP_ROUNDS)) {
            // Requests may have begun to hang in the middle of this round.
            waiting = Math.clamp(opened, 0, bad);
            failing = false;
            failingRounds = 0;
            failures = waiting;
        }
        suspect =
                good == 0
                        ? bad + waiting > 0 && failures >= MIN_FAILURES_WITHOUT_SUCCESS
                        : 2 * bad > good && bad >= MIN_FAILURES;
        return failing;
    }

    /**
     * Returns the HTTP backends of an application, by a key that lasts as long as their counters.
     */
    static Map<String, BackendStatus> backends(
            PlatformSnapshot snapshot, ServedApplication application) {
        Map<String, BackendStatus> backends = new HashMap<>();
        for (MachineStatus machine : snapshot.machines()) {
            for (ProxyStatus proxy : machine.proxies()) {
                for (BackendStatus backend : proxy.backends()) {
                    if (machine.reachable()
                            && backend.mode().equals("http")
                            && application.isServedBy(backend)) {
                        backends.put(
                                machine.name() + "/" + proxy.processId() + "/" + backend.name(),
                                backend);
                    }
                }
            }
        }
        return backends;
    }
}
