package io.aplomb.cluster.node;

import io.aplomb.cluster.agent.ExecutorListener;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.watchdog.LeaseWatchdog;
import io.aplomb.cluster.watchdog.LeasedResource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Forwards executor events: results go to the controller and the timeline, and held resources go to
 * the lease watchdog.
 */
final class ExecutorEventForwarder implements ExecutorListener {
    /**
     * Registration timeout. It allows for a hung watchdog, which is replaced after five seconds at
     * most.
     */
    private static final long WATCHDOG_TIMEOUT_S = 15;

    private static final int OCF_NOT_RUNNING = 7;

    private final ControlLoop loop;
    private final LeaseWatchdog watchdog;
    private final StartTracker starts;
    private final ClusterEventEmitter emitter;

    ExecutorEventForwarder(
            ControlLoop loop,
            LeaseWatchdog watchdog,
            StartTracker starts,
            ClusterEventEmitter emitter) {
        this.loop = loop;
        this.watchdog = watchdog;
        this.starts = starts;
        this.emitter = emitter;
    }

    @Override
    public void result(OperationResult result) {
        OperationRequest request = result.request();
        if (provesStopped(result)) {
            // The watchdog may know the resource from an earlier daemon, although the executor does
            // not.
            watchdog.release(request.resource());
        }
        starts.end(request);
        emitter.operationFinished(result);
        loop.submit(new Input.Finished(result));
    }

    private static boolean provesStopped(OperationResult result) {
        OperationRequest request = result.request();
        return result.status() == OperationResult.Status.DONE
                && (request.isProbe()
                        ? result.rc() == OCF_NOT_RUNNING
                        : request.operation().equals("stop") && result.rc() == 0);
    }

    /**
     * Registers the resource with the watchdog. A resource that the watchdog could not stop must
     * not be started.
     */
    @Override
    public void held(LeasedResource leased) {
        try {
            watchdog.register(leased).get(WATCHDOG_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "interrupted while registering with the lease watchdog");
        } catch (ExecutionException | TimeoutException failure) {
            throw new IllegalStateException(
                    "the lease watchdog did not acknowledge "
                            + leased.id()
                            + ", so it could not be stopped in an emergency");
        }
    }

    /**
     * Applies the conditions of {@link OperationGate}. Once the watchdog has acknowledged the
     * start, its status shows any stop that it has begun, and it repeats a later one. A resource
     * that is not guarded is unmanaged.
     */
    @Override
    public boolean beginRestoration(OperationRequest monitor) throws InterruptedException {
        try {
            starts.beginActivation(monitor).get(WATCHDOG_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException unacknowledged) {
            return false;
        }
        return watchdog.remainingNs() > 0
                && !watchdog.isStopping()
                && watchdog.guarded().contains(monitor.resource());
    }

    @Override
    public void endRestoration(OperationRequest monitor) {
        starts.end(monitor);
    }

    @Override
    public void dependenciesReduced(LeasedResource leased) {
        var _ = watchdog.register(leased);
    }

    @Override
    public void released(String resource) {
        watchdog.release(resource);
    }
}
