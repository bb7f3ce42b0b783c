package io.aplomb.vip.virtualserver;

import io.aplomb.linux.SystemError;
import io.aplomb.vip.lvs.pool.CheckState;
import io.aplomb.vip.lvs.pool.VirtualServerState;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.model.RealServer;
import io.aplomb.vip.virtualserver.RealServerCheck.Result;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loop that runs one check periodically on its own virtual thread until interrupted. */
final class CheckLoop implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(CheckLoop.class);

    private final String name;
    private final Checker checker;
    private final RealServer server;
    private final RealServerCheck check;
    private final BooleanSupplier suspended;
    private final Listener listener;
    private final CheckState state;
    private int weightChange;

    /** Callback invoked on the check's thread. */
    interface Listener {
        void changed(boolean up, int weightChange);
    }

    /**
     * Creates the loop.
     *
     * @param name the server and service, for messages
     * @param suspended whether the check is currently suspended ({@code ha_suspend})
     * @param listener notified when the check goes up or down or changes the weight
     */
    CheckLoop(
            String name,
            Checker checker,
            RealServer server,
            RealServerCheck check,
            BooleanSupplier suspended,
            Listener listener) {
        this.name = name;
        this.checker = checker;
        this.server = server;
        this.check = check;
        this.suspended = suspended;
        this.listener = listener;
        this.state = new CheckState(checker.timing());
    }

    @Override
    public void run() {
        try {
            long warmupNs = checker.timing().warmupNs();
            long waitNs = warmupNs > 0 ? ThreadLocalRandom.current().nextLong(warmupNs) : 0;
            while (!Thread.currentThread().isInterrupted()) {
                TimeUnit.NANOSECONDS.sleep(waitNs);
                waitNs = suspended.getAsBoolean() ? checker.timing().delayNs() : runOnce();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the check once and returns the delay until the next run, in nanoseconds. */
    private long runOnce() throws InterruptedException {
        Result result = result();
        if (Thread.interrupted()) {
            throw new InterruptedException("the check was interrupted");
        }
        CheckState.Step step = state.report(result.success());
        log(result, step);
        int before = weightChange;
        if (checker instanceof Checker.Misc misc && result.status().isPresent()) {
            weightChange =
                    VirtualServerState.weightChange(
                            misc, server, result.status().getAsInt(), before);
        }
        if (step.changed() || weightChange != before) {
            listener.changed(state.isUp(), weightChange);
        }
        return step.waitNs();
    }

    private Result result() throws InterruptedException {
        try {
            return check.run();
        } catch (IOException failure) {
            return Result.failed(SystemError.reason(failure));
        }
    }

    private void log(Result result, CheckState.Step step) {
        String keyword = RealServerCheck.keyword(checker);
        if (step.changed()) {
            if (state.isUp()) {
                LOG.info("{} of {} succeeds: {}", keyword, name, result.text());
            } else {
                LOG.warn("{} of {} failed: {}", keyword, name, result.text());
            }
        } else if (step.retrying() && checker.timing().logAllFailures()) {
            LOG.info("{} of {} failed, to be retried: {}", keyword, name, result.text());
        }
    }
}
