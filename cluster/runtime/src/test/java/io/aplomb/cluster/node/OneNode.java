package io.aplomb.cluster.node;

import io.aplomb.api.event.EventSink;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.FencingRecord;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.StateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** A fake node that commits every command immediately. */
final class OneNode implements ClusterNode {
    final List<String> events = new CopyOnWriteArrayList<>();
    final BlockingQueue<Command> commands = new LinkedBlockingQueue<>();
    volatile ClusterState state =
            ClusterState.initial(
                    new Membership(
                            "test",
                            "id",
                            1,
                            List.of(
                                    member("alpha", 1, Member.Kind.VOTER),
                                    member("beta", 2, Member.Kind.LISTENER),
                                    member("gamma", 3, Member.Kind.WITNESS))));
    int conflicts;

    OneNode() {
        state =
                StateMachine.apply(state, new Command.NodeUp("alpha", "incarnation", Map.of(), 1))
                        .state();
    }

    private static Member member(String name, int number, Member.Kind kind) {
        return new Member(name, number, name, kind, List.of("192.0.2." + number), 1, 2);
    }

    @Override
    public synchronized CompletableFuture<Reply> submit(Command command) {
        if (conflicts > 0) {
            conflicts--;
            return CompletableFuture.completedFuture(new Reply.Refused("another version"));
        }
        StateMachine.Applied applied = StateMachine.apply(state, command);
        state = applied.state();
        commands.add(command);
        return CompletableFuture.completedFuture(applied.reply());
    }

    @Override
    public EventSink eventSink() {
        return (_, _, text, _) -> events.add(text);
    }

    @Override
    public String self() {
        return "alpha";
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public CompletableFuture<ClusterState> currentState() {
        return CompletableFuture.completedFuture(state);
    }

    @Override
    public CompletableFuture<Reply> changeMembership(Membership known, Membership wanted) {
        throw new UnsupportedOperationException();
    }

    @Override
    public NodeView view() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Boolean> awaitIdle(Duration limit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<AgentDebugResult> debug(AgentDebugRequest call) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<FencingRecord> fence(String target, String action, Duration limit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription subscribe(Consumer<NodeEvent> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription subscribeState(Consumer<ClusterState> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void detach() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean stop(Duration limit) {
        throw new UnsupportedOperationException();
    }
}
