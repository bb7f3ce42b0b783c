package io.aplomb.platform.drill.run;

import io.aplomb.host.time.Poll;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.alarm.Alarm;
import io.aplomb.platform.drill.Condition;
import io.aplomb.platform.drill.FaultHistory;
import io.aplomb.platform.drill.Injection;
import io.aplomb.platform.drill.Period;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.drill.ServiceCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The observations of one trial for its {@link ServiceCheck}. Any thread may record faults; the
 * other methods belong to the trial's thread.
 */
final class ServiceWatch {
    private static final long POLL_MS = 200;

    private final DrillSite site;
    private final RequestLoad requests;
    private final Duration limit;
    private final FaultHistory history;
    private Optional<Period> held = Optional.empty();
    private boolean pagesFail;
    private long skewMs;

    ServiceWatch(DrillSite site, RequestLoad requests, Duration limit) {
        this.site = site;
        this.requests = requests;
        this.limit = limit;
        this.history = new FaultHistory(site.platform(), SystemClock.nowMs());
    }

    /**
     * Records that the application makes its own pages fail, so that no machine could serve them.
     */
    void expectFailingPages() {
        pagesFail = true;
    }

    /**
     * Records that the shared files refuse writes, because the bricks are within their reserve. A
     * page that says so with the status 507 is no needless outage, but still needs an alarm.
     */
    void expectNoSpaceForFiles() {
        requests.expectNoSpace();
    }

    /** Records that one machine's clock is ahead. As the leader, it gives the alarms late times. */
    void expectSkewedClock() {
        skewMs = Condition.SKEW_S * 1000L;
    }

    /** Records a fault that is about to be caused. */
    void begin(Injection fault) {
        history.begin(fault, SystemClock.nowMs());
    }

    /** Records the loss of a machine with its disk. */
    void beginReplacement(Injection loss) {
        history.replace(loss);
        begin(loss);
    }

    /** Records that some faults have been repaired. */
    void end(Predicate<Injection> repaired) {
        history.end(repaired, SystemClock.nowMs());
    }

    /**
     * Waits for some time. If machines could serve, it then waits until they do or the limit has
     * passed, so that no repair can hide a violation.
     */
    void hold(Duration least) throws InterruptedException {
        long fromMs = SystemClock.nowMs();
        Poll poll = new Poll(limit.plusMillis(ServiceCheck.STABLE_MS), POLL_MS);
        Thread.sleep(least);
        boolean _ = poll.until(() -> pagesFail || !history.couldServe() || requests.isStable());
        held = Optional.of(new Period(fromMs, SystemClock.nowMs()));
    }

    /** Adds the measurements and the violations to the result of clients that have ended. */
    Report.Trial judge(Report.Trial trial) throws InterruptedException {
        ServiceCheck check =
                new ServiceCheck(history, requests.unexpectedFailures(), held, limit.toMillis());
        ServiceCheck all = new ServiceCheck(history, requests.failures(), held, limit.toMillis());
        List<String> violations = new ArrayList<>();
        if (!pagesFail) {
            check.needlessOutage().ifPresent(violations::add);
        }
        if (!all.longOutages().isEmpty()) {
            try {
                all.silentOutage(alarms()).ifPresent(violations::add);
            } catch (IOException unanswered) {
                violations.add("the alarms could not be read: " + unanswered.getMessage());
            }
        }
        // The limit does not apply to pages that the application itself keeps from working.
        return pagesFail
                ? trial.withViolations(violations)
                : trial.withService(check.measured(), violations);
    }

    /** Returns the periods of the platform's alarms, converted from the wall clock. */
    private List<Period> alarms() throws IOException, InterruptedException {
        List<Alarm> alarms =
                new Poll(Trial.SERVICE_LIMIT, POLL_MS)
                        .repeat(() -> site.cluster().local().alarms());
        long offsetMs = SystemClock.nowMs() - System.currentTimeMillis();
        return alarms.stream()
                .map(alarm ->
                        new Period(
                                alarm.raisedMs() + offsetMs - skewMs,
                                alarm.isOpen() ? Long.MAX_VALUE : alarm.endedMs() + offsetMs))
                .toList();
    }
}
