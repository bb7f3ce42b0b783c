package io.aplomb.balancer.upstream;

import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.ResilienceState;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.upstream.resilience.OutcomeCounts;
import io.aplomb.balancer.upstream.resilience.PeerComparison;
import io.aplomb.balancer.upstream.resilience.PeerComparison.Result;
import io.aplomb.balancer.upstream.resilience.RequestClassifier;
import io.aplomb.balancer.upstream.resilience.RequestClassifier.Request;
import io.aplomb.base.net.IpAddress;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import org.jspecify.annotations.Nullable;

/**
 * One request whose results go to its backend's {@link RequestClassifier} and {@link
 * OutcomeCounts}, and to its {@link ComparedRequest} if it has one. It is also the deadline after
 * which its attempt hangs. Confined to the stream's event loop.
 */
final class ClassifiedRequest extends Deadline {
    private final Loop loop;
    private final RequestClassifier classifier;
    private final OutcomeCounts counts;
    private final Dispatch.Owner owner;
    private final Stream stream;
    private final Request request;
    private final @Nullable ComparedRequest compared;
    private Outcome outcome = Outcome.NONE;

    /** The server of the attempt in progress. */
    private @Nullable ServerRuntime server;

    private long startedMs;
    private boolean hung;

    /** The outcome of the request if no further attempt follows. */
    private enum Outcome {
        /** It has not failed, or its failure does not count. */
        NONE,
        HANGING,
        FAILED
    }

    ClassifiedRequest(
            Loop loop,
            ResilienceState.Classification classification,
            Dispatch.Owner owner,
            Stream stream,
            Request request,
            @Nullable ComparedRequest compared) {
        this.loop = loop;
        this.classifier = classification.classifier();
        this.counts = classification.counts();
        this.owner = owner;
        this.stream = stream;
        this.request = request;
        this.compared = compared;
    }

    /** Returns the properties of a stream's request. */
    static Request describe(Dispatch.Owner owner, Stream stream) {
        HttpHead head = stream.requestHead();
        IpAddress client = stream.clientConnection().source();
        boolean safe =
                head != null
                        && (head.methodToken() == HttpMethod.GET
                                || head.methodToken() == HttpMethod.HEAD);
        return new Request(
                head == null ? 0 : 31 * head.target().hashCode() + head.method().hashCode(),
                client == null
                        ? 0
                        : Long.hashCode(client.high() == 0 ? client.low() : client.high()),
                safe
                        && owner.canRepeat()
                        && !stream.ruleState().isRetryDisabled()
                        && stream.persistence().preferred() == null);
    }

    void start(ServerRuntime chosen) {
        server = chosen;
        startedMs = loop.nowMs();
        hung = false;
        loop.disarm(this);
    }

    /** Starts the wait for the response. Until now, {@code timeout connect} has applied. */
    void connected() {
        loop.armIn(this, isTrial() ? PeerComparison.SLOW_MS : PeerComparison.HANG_MS);
    }

    private boolean isTrial() {
        return compared != null && compared.isTrial();
    }

    /** Records the result of the attempt, unless it has one. */
    void finish(Result result) {
        ServerRuntime ended = server;
        if (ended == null) {
            return;
        }
        server = null;
        loop.disarm(this);
        // An attempt that has counted as a hang does not count again as an error.
        if (!hung || result == Result.SUCCESS) {
            report(ended, result);
        }
    }

    /**
     * Records that no further attempt follows.
     *
     * @param unreachable whether the request ends because no server was reachable
     */
    void end(boolean unreachable) {
        loop.forget(this);
        if (outcome == Outcome.HANGING
                || outcome == Outcome.FAILED
                || (unreachable && classifier.failed(request, Result.ERROR, loop.nowMs()))) {
            counts.failed().increment();
        }
        moveTo(Outcome.NONE);
    }

    @Override
    protected void expired(long nowMs) {
        ServerRuntime waited = server;
        if (waited == null) {
            return;
        }
        if (owner.isUploading()) {
            start(waited);
            connected();
            return;
        }
        hung = true;
        report(waited, Result.HANG);
        if (compared != null && compared.awaitsPeer()) {
            owner.abandonTrial();
        }
    }

    private void report(ServerRuntime tried, Result result) {
        long nowMs = loop.nowMs();
        boolean persistent = tried.continues(stream.persistence().preferred());
        OutcomeCounts ofServer = tried.feedback().outcomes();
        HttpHead head = stream.requestHead();
        if (result == Result.ERROR && head != null) {
            classifier.pageFailed(request, () -> head.method() + " " + head.target(), nowMs);
        }
        if (result == Result.SUCCESS) {
            classifier.succeeded(request, nowMs - startedMs, nowMs);
            moveTo(Outcome.NONE);
            counts.succeeded().increment();
            ofServer.succeeded().add(persistent ? 0 : 1);
        } else if ((isTrial() && result == Result.HANG)
                || !classifier.failed(request, result, nowMs)) {
            moveTo(Outcome.NONE);
        } else if (result == Result.HANG) {
            moveTo(Outcome.HANGING);
        } else {
            moveTo(Outcome.FAILED);
            ofServer.failed().add(persistent ? 0 : 1);
        }
        if (compared != null) {
            compared.report(
                    tried,
                    new PeerComparison.Attempt<>(
                            tried.feedback(),
                            request,
                            classifier.page(request),
                            persistent,
                            startedMs),
                    result);
        }
    }

    private void moveTo(Outcome next) {
        if ((outcome == Outcome.HANGING) != (next == Outcome.HANGING)) {
            counts.hanging().add(next == Outcome.HANGING ? 1 : -1);
        }
        outcome = next;
    }
}
