package io.aplomb.cluster.controller;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The simulated resource agents of one daemon. */
final class SimulatedExecutor {
    private static final int NOT_RUNNING = 7;

    private final SimulatedNode node;
    private final SimulatedCluster cluster;
    private final SimulatedDaemon daemon;
    private final Map<String, Integer> lastRc = new HashMap<>();

    /** The recurring operations, which a new daemon can adopt. */
    private final Map<String, OperationRequest> recurring = new LinkedHashMap<>();

    SimulatedExecutor(SimulatedNode node, SimulatedCluster cluster, SimulatedDaemon daemon) {
        this.node = node;
        this.cluster = cluster;
        this.daemon = daemon;
    }

    void adopt(SimulatedExecutor previous) {
        previous.recurring.values().forEach(this::execute);
    }

    void execute(OperationRequest request) {
        String resource = request.resource();
        switch (request.operation()) {
            case "start", "migrate_from" -> {
                daemon.register(resource);
                node.activate(resource);
                finish(request, cluster.startFails(resource) ? 1 : 0, 30);
            }
            case "stop" -> {
                forget(resource);
                daemon.process()
                        .after(
                                cluster.random().nextInt(20),
                                () -> {
                                    boolean fails = node.failingStops().contains(resource);
                                    if (!fails) {
                                        stop(resource);
                                    }
                                    finish(request, fails ? 1 : 0, 1);
                                });
            }
            case "cancel" -> {
                recurring.remove(key(request));
                finish(request, 0, 5);
            }
            case "monitor" -> {
                if (request.intervalMs() > 0) {
                    recurring.put(key(request), request);
                    lastRc.remove(key(request));
                }
                monitor(request);
            }
            default -> finish(request, 0, 10);
        }
    }

    private static String key(OperationRequest request) {
        return request.resource() + '/' + request.intervalMs();
    }

    private void monitor(OperationRequest request) {
        int rc = node.active().contains(request.resource()) ? 0 : NOT_RUNNING;
        if (rc == 0) {
            daemon.register(request.resource());
        }
        if (request.intervalMs() == 0) {
            finish(request, rc, 10);
            return;
        }
        if (!Integer.valueOf(rc).equals(lastRc.put(key(request), rc))) {
            finish(request, rc, 5);
        }
        daemon.process()
                .after(
                        request.intervalMs(),
                        () -> {
                            if (recurring.get(key(request)) == request) {
                                monitor(request);
                            }
                        });
    }

    void forget(String resource) {
        recurring.values().removeIf(request -> request.resource().equals(resource));
    }

    void cancelAll() {
        recurring.clear();
    }

    /** Stops the registered resources. Like the real executor, it knows no others. */
    void stopAll(Set<String> except) {
        List.copyOf(daemon.registered()).stream()
                .filter(resource -> !except.contains(resource))
                .forEach(this::stop);
    }

    private void stop(String resource) {
        node.deactivate(resource, "stopped by the daemon");
        daemon.release(resource);
    }

    private void finish(OperationRequest request, int rc, int withinMs) {
        long nowS = cluster.wallMs() / 1000;
        OperationResult result =
                new OperationResult(
                        request,
                        cluster.nextCallId(),
                        rc,
                        OperationResult.Status.DONE,
                        "",
                        0,
                        withinMs,
                        nowS,
                        nowS);
        daemon.later(withinMs, new Input.Finished(result));
    }
}
