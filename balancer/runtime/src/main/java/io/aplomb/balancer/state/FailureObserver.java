package io.aplomb.balancer.state;

/** Observer that counts failed live requests for {@code max-fails} and forwards all events to the next observer. */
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
    public void answered(int status) {
        backend.requestSucceeded(server);
        next.answered(status);
    }

    @Override
    public void answerFailed(String cause) {
        backend.requestFailed(server);
        next.answerFailed(cause);
    }

    @Override
    public void triedElsewhere() {
        backend.requestFailed(server);
        next.triedElsewhere();
    }
}
