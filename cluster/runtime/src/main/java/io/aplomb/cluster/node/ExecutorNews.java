package io.aplomb.cluster.node;

import io.aplomb.cluster.agent.ExecutorListener;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.watchdog.Guard;
import io.aplomb.cluster.watchdog.Hold;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Forwards executor events: results go to the controller and the timeline, and held resources go to the lease watchdog. */
final class ExecutorNews implements ExecutorListener {
    /** Registration timeout. It allows for a hung watchdog, which is replaced after five seconds. */
    private static final long GUARD_S = 15;

    private final ControlLoop loop;
    private final Guard guard;
    private final ClusterNews news;

    ExecutorNews(ControlLoop loop, Guard guard, ClusterNews news) {
        this.loop = loop;
        this.guard = guard;
        this.news = news;
    }

    @Override
    public void result(OperationResult result) {
        news.ended(result);
        loop.tell(new Input.Finished(result));
    }

    /** Registers the resource with the watchdog. A resource that the watchdog could not stop must not be started. */
    @Override
    public void held(Hold hold) {
        try {
            guard.hold(hold).get(GUARD_S, TimeUnit.SECONDS);
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while registering with the lease watchdog");
        } catch (ExecutionException | TimeoutException hangs) {
            throw new IllegalStateException(
                    "the lease watchdog did not acknowledge " + hold.id() + ", so it could not be stopped in an emergency");
        }
    }

    @Override
    public void eased(Hold hold) {
        var _ = guard.hold(hold);
    }

    @Override
    public void released(String resource) {
        guard.release(resource);
    }
}
