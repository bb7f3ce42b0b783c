package io.aplomb.balancer.state;

/**
 * Observer that counts failed live requests for {@code max-fails} and forwards all events to the
 * next observer.
 */
record FailureObserver(BackendRuntime backend, ServerRuntime server, TrafficObserver next)
        implements TrafficObserver {

    @Override
    public void connected() {
        if (!backend.isHttp()) {
            backend.requestSucceeded(server);
        }
        next.connected();
    }

    @Override
    public void connectionFailed() {
        backend.requestFailed(server);
        next.connectionFailed();
    }

    @Override
    public void responseReceived(int status) {
        backend.requestSucceeded(server);
        next.responseReceived(status);
    }

    @Override
    public void responseFailed(String cause) {
        backend.requestFailed(server);
        next.responseFailed(cause);
    }

    @Override
    public void retriedElsewhere() {
        backend.requestFailed(server);
        next.retriedElsewhere();
    }
}
