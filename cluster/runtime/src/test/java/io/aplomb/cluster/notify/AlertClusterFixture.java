package io.aplomb.cluster.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.NodeSession;
import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.StateMachine;
import io.aplomb.cluster.model.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Test fixture: an in-memory cluster that commits every command immediately, with the alert service
 * of its leader.
 */
final class AlertClusterFixture implements AutoCloseable {
    private static final long TIMEOUT_S = 60;
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final List<Waiter> waiters = new ArrayList<>();
    private ClusterState state =
            ClusterState.initial(
                    new Membership(
                            "shop",
                            "4711",
                            1,
                            List.of(member("n1", 1), member("n2", 2), member("n3", 3))));

    /** The results that the service has recorded: "sent", or the reason of a failure. */
    final List<String> results = new CopyOnWriteArrayList<>();

    private AlertService alerts;
    private int call;

    /** A thread waiting until all alerts up to a number have been delivered. */
    private record Waiter(String key, long number, CountDownLatch done) {}

    AlertClusterFixture(Element... all) {
        alerts = createAlertService();
        configure(all);
    }

    /** Replaces the alerts. */
    synchronized void configure(Element... all) {
        Element section = Element.of("alerts", Map.of()).withChildren(List.of(all));
        apply(
                new Command.ReplaceConfiguration(
                        state.configuration()
                                .withoutChildren(each -> each.is("alerts"))
                                .withChild(section),
                        null,
                        "me",
                        "words",
                        1000));
    }

    private static Member member(String name, int number) {
        return new Member(name, number, "u", Member.Kind.VOTER, List.of("10.0.0.1"), 1, 2);
    }

    /**
     * Creates the alert service. Scripts run as the current user, so that the test owns their
     * output files.
     */
    private AlertService createAlertService() {
        return new AlertService(
                "n1",
                this::submit,
                name -> "value-of-" + name,
                (_, failure) -> results.add(failure.orElse("sent")),
                new ScriptAlertChannel(Optional.empty()),
                List.of(PAUSE, PAUSE, PAUSE));
    }

    static Element alert(String path, Element... inside) {
        return Element.of("alert", Map.of("id", "a", "path", path)).withChildren(List.of(inside));
    }

    static Element recipient(String id, String value, Element... inside) {
        return Element.of("recipient", Map.of("id", id, "value", value))
                .withChildren(List.of(inside));
    }

    /** {@code instance_attributes} or {@code meta_attributes}. */
    static Element pairs(String set, String... namesAndValues) {
        List<Element> pairs = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            pairs.add(
                    Element.of(
                            "nvpair",
                            Map.of("name", namesAndValues[i], "value", namesAndValues[i + 1])));
        }
        return Element.of(set, Map.of("id", set)).withChildren(pairs);
    }

    private synchronized CompletableFuture<Reply> submit(Command command) {
        return CompletableFuture.completedFuture(apply(command));
    }

    private synchronized Reply apply(Command command) {
        StateMachine.Applied applied = StateMachine.apply(state, command);
        state = applied.state();
        alerts.update(state, true);
        Map<String, Long> delivered = state.alertLog().withDelivered();
        waiters.stream()
                .filter(waiter -> delivered.getOrDefault(waiter.key(), 0L) >= waiter.number())
                .forEach(waiter -> waiter.done().countDown());
        return applied.reply();
    }

    synchronized void up(String node) {
        apply(new Command.NodeUp(node, node + "-1", Map.of(), 1_795_298_000_000L));
    }

    /** Brings a node up at the present time, so that its alert is repeated for an hour. */
    synchronized void upNow(String node) {
        apply(new Command.NodeUp(node, node + "-1", Map.of(), System.currentTimeMillis()));
    }

    /** Returns the result of a test of each recipient: "sent", or the reason of the failure. */
    List<String> test() throws InterruptedException {
        List<String> all = new ArrayList<>();
        for (Recipient each : AlertService.recipients(state())) {
            all.add(TestAlert.send(each, state(), "n1", name -> "value-of-" + name).orElse("sent"));
        }
        return all;
    }

    /** Brings a node up and returns its name, for use in a further call. */
    String upAnd(String node) {
        up(node);
        return node;
    }

    synchronized void lost(String node) {
        long session = Objects.requireNonNull(state.session(node)).number();
        apply(new Command.NodeDown(node, session, false, "silent", 1_795_298_218_599L));
    }

    synchronized void operated(String node, String resource, String operation, int rc) {
        NodeSession session = Objects.requireNonNull(state.session(node));
        OperationRequest request =
                new OperationRequest(
                        1,
                        1,
                        ++call,
                        resource,
                        new AgentName("ocf", "pacemaker", "Dummy"),
                        operation,
                        operation.equals("monitor") ? 10_000 : 0,
                        20_000,
                        0,
                        Map.of(),
                        0,
                        "digest");
        OperationResult result =
                new OperationResult(
                        request, call, rc, OperationResult.Status.DONE, "", 0, 20, 1, 1);
        apply(
                new Command.RecordResults(
                        node,
                        session.number(),
                        session.lastResult() + 1,
                        List.of(result),
                        1_795_298_219_000L));
    }

    /** Waits until the delivery of all alerts so far to a recipient has been committed. */
    void awaitDelivered(String key) throws InterruptedException {
        Waiter waiter;
        synchronized (this) {
            waiter = new Waiter(key, state.alertLog().last(), new CountDownLatch(1));
            waiters.add(waiter);
            if (state.alertLog().withDelivered().getOrDefault(key, 0L) >= waiter.number()) {
                waiter.done().countDown();
            }
        }
        assertThat(waiter.done().await(TIMEOUT_S, TimeUnit.SECONDS))
                .as("alerts to %s were delivered up to %d", key, waiter.number())
                .isTrue();
    }

    /** Reports a change of the quorum on a node that is not the leader. */
    synchronized void quorum(boolean present, long atMs) {
        alerts.update(state, false);
        alerts.sendLocal(new AlertEvent.QuorumChanged("n1", present, "no majority"), state, atMs);
    }

    /** Simulates a change of leader. */
    synchronized void changeLeader() {
        alerts.update(state, false);
        alerts.close();
        alerts = createAlertService();
        alerts.update(state, true);
    }

    @Override
    public void close() {
        alerts.close();
    }

    synchronized ClusterState state() {
        return state;
    }
}
