package io.aplomb.balancer.upstream;

import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendLog;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.RelativeEjections;
import io.aplomb.balancer.state.ServerFeedback;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.upstream.resilience.PeerComparison;
import io.aplomb.balancer.upstream.resilience.PeerComparison.Attempt;
import io.aplomb.balancer.upstream.resilience.PeerComparison.Result;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One request to a backend with {@code option outlier-ejection relative}. It reports its results to
 * the {@link PeerComparison}, and may be a trial or be repeated once on a peer. Confined to the
 * stream's event loop.
 */
final class ComparedRequest {
    private final Loop loop;
    private final RelativeEjections ejections;
    private final PeerComparison<ServerFeedback> comparison;
    private final BackendLog log;
    private final Stream stream;
    private Stage stage;
    private @Nullable Failure first;

    private enum Stage {
        /** The request is safe to repeat. Leads to TRIAL, FAILED or FINAL. */
        REPEATABLE,
        /** The request goes to an ejected server. Leads to FAILED or FINAL. */
        TRIAL,
        /** The request is to be repeated on a peer. Leads to FINAL. */
        FAILED,
        /** Only the backend's ordinary retries apply. */
        FINAL
    }

    /** A failed first attempt, and the server for the second; null lets the balancer choose. */
    private record Failure(ServerFeedback server, Result result, @Nullable ServerRuntime peer) {}

    ComparedRequest(
            Loop loop,
            RelativeEjections ejections,
            BackendLog log,
            Stream stream,
            boolean repeatable) {
        this.loop = loop;
        this.ejections = ejections;
        this.comparison = ejections.comparison();
        this.log = log;
        this.stream = stream;
        this.stage = repeatable ? Stage.REPEATABLE : Stage.FINAL;
    }

    /** Directs a selection to an ejected server for a trial, or to a peer after a failure. */
    void direct(ServerRequest selection, boolean mayRetry) {
        if (stage == Stage.REPEATABLE && mayRetry) {
            ServerFeedback due = comparison.takeTrial(loop.nowMs());
            ServerRuntime ejected = due == null ? null : ejections.leastLoaded(List.of(due));
            if (ejected != null) {
                selection.prefer(ejected, true);
                stage = Stage.TRIAL;
            }
            return;
        }
        if (stage == Stage.FAILED && first != null) {
            selection.prefer(first.peer(), false);
        }
        stage = Stage.FINAL;
    }

    boolean isTrial() {
        return stage == Stage.TRIAL;
    }

    boolean awaitsPeer() {
        return stage == Stage.FAILED;
    }

    void report(ServerRuntime tried, Attempt<ServerFeedback> attempt, Result result) {
        long nowMs = loop.nowMs();
        ServerFeedback server = attempt.server();
        if (first != null) {
            comparison.repeated(
                    first.server(), first.result(), result, nowMs - attempt.startedMs(), nowMs);
            first = null;
        }
        if (comparison.record(attempt, result, nowMs)) {
            if (comparison.ejection(server) != null) {
                tried.counters().increment(loop.index(), Counter.EJECTIONS);
                stream.countBackend(Counter.EJECTIONS);
            }
            ejections.publish(log);
        }
        boolean failedTrial = stage == Stage.TRIAL && result != Result.SUCCESS;
        if (failedTrial || (stage == Stage.REPEATABLE && result == Result.ERROR)) {
            ServerRuntime peer = ejections.leastLoaded(comparison.substitutes(server, nowMs));
            if (failedTrial || peer != null) {
                first = new Failure(server, result, peer);
            }
        }
        stage = first == null ? Stage.FINAL : Stage.FAILED;
    }
}
