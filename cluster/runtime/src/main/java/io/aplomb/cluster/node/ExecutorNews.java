package io.aplomb.cluster.node;

import io.aplomb.cluster.agent.ExecutorListener;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.watchdog.Guard;
import io.aplomb.cluster.watchdog.Hold;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * What the executor tells: results to the controller and the timeline, what this node has to the
 * guard.
 */
final class ExecutorNews implements ExecutorListener {
    /** A guard that hangs is replaced after five seconds. */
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

    /** What the guard could not stop is not started. */
    @Override
    public void held(Hold hold) {
        try {
            guard.hold(hold).get(GUARD_S, TimeUnit.SECONDS);
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("ended while the guard was told");
        } catch (ExecutionException | TimeoutException hangs) {
            throw new IllegalStateException(
                    "the guard does not take " + hold.id() + ": nothing could stop it");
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
