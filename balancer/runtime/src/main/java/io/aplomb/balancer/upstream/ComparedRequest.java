package io.aplomb.balancer.upstream;

import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendLog;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.RelativeEjections;
import io.aplomb.balancer.state.ServerFeedback;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.upstream.resilience.PeerComparison;
import io.aplomb.balancer.upstream.resilience.PeerComparison.Attempt;
import io.aplomb.balancer.upstream.resilience.PeerComparison.Result;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One request to a backend with {@code option outlier-ejection relative}. It reports its results to
 * the {@link PeerComparison}, and may be a trial or be repeated once on a peer. It is also the
 * deadline after which its attempt hangs. Confined to the stream's event loop.
 */
final class ComparedRequest extends Deadline {
    private final Loop loop;
    private final RelativeEjections ejections;
    private final PeerComparison<ServerFeedback> comparison;
    private final BackendLog log;
    private final Dispatch.Owner owner;
    private final Stream stream;
    private final int page;
    private Stage stage;
    private boolean hung;
    private @Nullable Pending pending;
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

    private record Pending(ServerRuntime server, Attempt<ServerFeedback> attempt) {}

    /** A failed first attempt, and the server for the second; null lets the balancer choose. */
    private record Failure(ServerFeedback server, Result result, @Nullable ServerRuntime peer) {}

    ComparedRequest(
            Loop loop,
            RelativeEjections ejections,
            BackendLog log,
            Dispatch.Owner owner,
            Stream stream) {
        this.loop = loop;
        this.ejections = ejections;
        this.comparison = ejections.comparison();
        this.log = log;
        this.owner = owner;
        this.stream = stream;
        HttpHead head = stream.requestHead();
        this.page = head == null ? 0 : 31 * head.target().hashCode() + head.method().hashCode();
        boolean safe =
                head != null
                        && (head.methodToken() == HttpMethod.GET
                                || head.methodToken() == HttpMethod.HEAD);
        this.stage =
                safe
                                && owner.canRepeat()
                                && !stream.ruleState().isRetryDisabled()
                                && stream.persistence().preferred() == null
                        ? Stage.REPEATABLE
                        : Stage.FINAL;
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

    void start(ServerRuntime server) {
        boolean persistent = server.continues(stream.persistence().preferred());
        pending =
                new Pending(
                        server, new Attempt<>(server.feedback(), page, persistent, loop.nowMs()));
        hung = false;
        loop.disarm(this);
    }

    /** Starts the wait for the response. Until now, {@code timeout connect} has applied. */
    void connected() {
        loop.armIn(this, stage == Stage.TRIAL ? PeerComparison.SLOW_MS : PeerComparison.HANG_MS);
    }

    /** Records the result of the attempt, unless it has one. */
    void finish(Result result) {
        Pending ended = pending;
        if (ended == null) {
            return;
        }
        pending = null;
        loop.disarm(this);
        // An attempt that has counted as a hang does not count again as an error.
        if (!hung || result == Result.SUCCESS) {
            report(ended, result);
        }
    }

    boolean awaitsPeer() {
        return stage == Stage.FAILED;
    }

    void close() {
        loop.forget(this);
    }

    @Override
    protected void expired(long nowMs) {
        if (pending == null) {
            return;
        }
        if (owner.isUploading()) {
            start(pending.server());
            connected();
            return;
        }
        hung = true;
        report(pending, Result.HANG);
        if (awaitsPeer()) {
            owner.abandonTrial();
        }
    }

    private void report(Pending ended, Result result) {
        long nowMs = loop.nowMs();
        ServerFeedback server = ended.attempt().server();
        if (first != null) {
            comparison.repeated(
                    first.server(),
                    first.result(),
                    result,
                    nowMs - ended.attempt().startedMs(),
                    nowMs);
            first = null;
        }
        if (comparison.record(ended.attempt(), result, nowMs)) {
            if (comparison.ejection(server) != null) {
                ended.server().counters().increment(loop.index(), Counter.EJECTIONS);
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
