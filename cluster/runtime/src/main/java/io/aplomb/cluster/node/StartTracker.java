package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.cluster.watchdog.LeaseWatchdog;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Reports to the lease watchdog which resources are being started or promoted, so that it does not
 * announce that they are stopped while an operation could still activate them. Thread-safe.
 */
final class StartTracker {
    private static final Set<String> ACTIVATING = Set.of("start", "promote", "migrate_from");

    private final LeaseWatchdog watchdog;
    private final Set<OperationRequest> requests = new HashSet<>();

    StartTracker(LeaseWatchdog watchdog) {
        this.watchdog = watchdog;
    }

    /** Records a request, and returns a future after which it may be executed. */
    synchronized CompletableFuture<Void> begin(OperationRequest request) {
        return ACTIVATING.contains(request.operation())
                ? beginActivation(request)
                : CompletableFuture.completedFuture(null);
    }

    /** Like {@link #begin}, for a request that activates its resource whatever its operation is. */
    synchronized CompletableFuture<Void> beginActivation(OperationRequest request) {
        requests.add(request);
        return publish();
    }

    /** Records that a request has finished, or will never be executed. */
    synchronized void end(OperationRequest request) {
        if (requests.remove(request)) {
            var _ = publish();
        }
    }

    synchronized boolean isIdle() {
        return requests.isEmpty();
    }

    private CompletableFuture<Void> publish() {
        return watchdog.setStarting(
                requests.stream().map(OperationRequest::resource).collect(Collectors.toSet()));
    }
}
