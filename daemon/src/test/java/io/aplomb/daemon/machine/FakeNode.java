package io.aplomb.daemon.machine;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.FencingRecord;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.StateMachine;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.node.AgentDebugRequest;
import io.aplomb.cluster.node.AgentDebugResult;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.NodeEvent;
import io.aplomb.cluster.node.NodeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Fake node that commits every command immediately. It uses the real state machine; the test
 * controls everything else.
 */
public final class FakeNode implements ClusterNode {
    private final List<Consumer<NodeEvent>> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<ClusterState>> stateListeners = new CopyOnWriteArrayList<>();
    private final List<Command> submitted = new ArrayList<>();
    private final List<AgentDebugRequest> debugged = new ArrayList<>();
    private volatile ClusterState state;
    private Optional<String> lackOfQuorum = Optional.empty();
    private String self = "node1";
    private boolean idle = true;
    private int waits;
    private volatile Duration lastWait = Duration.ZERO;
    private boolean heartbeatsBlocked;
    private long appliedIndex = 42;
    private AgentDebugResult agentRun = new AgentDebugResult(0, false, "", "", "");

    /** Creates one node of a two-node cluster in which both are up. */
    public FakeNode() {
        state =
                ClusterState.initial(
                        new Membership(
                                "mycluster",
                                "id",
                                1,
                                List.of(
                                        member("node1", 1, "10.0.0.1"),
                                        member("node2", 2, "10.0.0.2"))));
        apply(new Command.BecomeLeader("node1", 1));
        apply(new Command.NodeUp("node1", "a", Map.of(), 0));
        apply(new Command.NodeUp("node2", "b", Map.of(), 0));
        configure(
                """
                <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
                """);
    }

    /** Configures the cluster with the given resources. */
    public void configure(String resources) {
        Element parsed =
                CibReader.read(
                                "<cib validate-with=\"pacemaker-3.9\"><configuration><crm_config/>"
                                        + "<nodes/><resources>"
                                        + resources
                                        + "</resources><constraints/></configuration><status/></cib>",
                                "test",
                                new Diagnostics())
                        .orElseThrow()
                        .childOrEmpty("configuration")
                        .childOrEmpty("resources");
        apply(
                new Command.ReplaceConfiguration(
                        state.configuration()
                                .withChanged(child -> child.is("resources"), parsed, _ -> parsed),
                        null,
                        "test",
                        "the beginning",
                        1_795_250_000_000L));
    }

    private static Member member(String name, int number, String address) {
        return new Member(
                name, number, name + "-id", Member.Kind.VOTER, List.of(address), 5405, 5406);
    }

    /** Applies a command as if the cluster had issued it. */
    public synchronized Reply apply(Command command) {
        StateMachine.Applied applied = StateMachine.apply(state, command);
        state = applied.state();
        stateListeners.forEach(listener -> listener.accept(state));
        return applied.reply();
    }

    /** Makes this another node of the same cluster. */
    public void setSelf(String name) {
        self = name;
    }

    /** Simulates the loss of quorum. */
    public void losesQuorum(String reason) {
        lackOfQuorum = Optional.of(reason);
    }

    /**
     * Simulates a restart while the other node is off: nothing is applied, and there is no quorum.
     */
    public void restartsAlone() {
        state = ClusterState.initial(state.membership());
        appliedIndex = 0;
        losesQuorum("1 of 2 voters are reachable from here, 2 are needed");
    }

    /** Simulates a firewall that drops heartbeats. */
    public void blocksHeartbeats() {
        heartbeatsBlocked = true;
    }

    /** Makes the cluster never become idle. */
    public void staysBusy() {
        idle = false;
    }

    /** Returns how often a caller waited for the cluster to become idle. */
    public int waits() {
        return waits;
    }

    /** Returns the timeout of the last wait for the cluster to become idle. */
    public Duration lastWait() {
        return lastWait;
    }

    /** Sets the result of subsequent agent runs. */
    public void setAgentResult(AgentDebugResult run) {
        agentRun = run;
    }

    /** Returns the submitted commands. */
    public List<Command> submitted() {
        return submitted;
    }

    /** Returns the debug requests received. */
    public List<AgentDebugRequest> debugged() {
        return debugged;
    }

    @Override
    public synchronized Subscription subscribeState(Consumer<ClusterState> listener) {
        stateListeners.add(listener);
        listener.accept(state);
        return () -> stateListeners.remove(listener);
    }

    @Override
    public String self() {
        return self;
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public CompletableFuture<ClusterState> currentState() {
        return lackOfQuorum
                .<CompletableFuture<ClusterState>>map(
                        reason -> CompletableFuture.failedFuture(new UnavailableException(reason)))
                .orElseGet(() -> CompletableFuture.completedFuture(state));
    }

    @Override
    public CompletableFuture<Reply> submit(Command command) {
        if (lackOfQuorum.isPresent()) {
            return CompletableFuture.failedFuture(new UnavailableException(lackOfQuorum.get()));
        }
        submitted.add(command);
        return CompletableFuture.completedFuture(apply(command));
    }

    @Override
    public CompletableFuture<Reply> changeMembership(Membership known, Membership wanted) {
        return submit(new Command.ChangeMembership(known, wanted));
    }

    @Override
    public NodeView view() {
        List<NodeView.MemberView> members = new ArrayList<>();
        for (Member member : state.membership().members()) {
            members.add(
                    new NodeView.MemberView(
                            member.name(),
                            member.name().equals(self()) || state.isUp(member.name()),
                            member.name().equals(self())
                                    || (state.isUp(member.name()) && !heartbeatsBlocked),
                            40,
                            210,
                            900,
                            member.name().equals(self())
                                    ? List.of()
                                    : List.of(
                                            new NodeView.LinkView(
                                                    0,
                                                    member.addresses().getFirst(),
                                                    true,
                                                    250,
                                                    12))));
        }
        return new NodeView(
                self(),
                lackOfQuorum.isPresent() ? "" : "node1",
                1,
                appliedIndex,
                lackOfQuorum,
                lackOfQuorum.isPresent() ? 0 : 900,
                2_400,
                idle ? List.of() : List.of("vip start on node2"),
                members,
                List.of(
                        new NodeEvent(
                                1_795_251_000_000L,
                                NodeEvent.Kind.NODE,
                                "node2",
                                "",
                                "node2 joined")));
    }

    @Override
    public CompletableFuture<Boolean> awaitIdle(Duration timeout) {
        waits++;
        lastWait = timeout;
        return CompletableFuture.completedFuture(idle);
    }

    @Override
    public CompletableFuture<AgentDebugResult> debug(AgentDebugRequest call) {
        debugged.add(call);
        return CompletableFuture.completedFuture(agentRun);
    }

    @Override
    public CompletableFuture<FencingRecord> fence(String target, String action, Duration timeout) {
        FencingRecord record = new FencingRecord(target, action, "device", "node1", true, 0, "");
        apply(new Command.RecordFencing(record, state().sessionNumber(target)));
        return CompletableFuture.completedFuture(record);
    }

    @Override
    public Subscription subscribe(Consumer<NodeEvent> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Delivers an event to all subscribers. */
    public void emit(NodeEvent event) {
        listeners.forEach(listener -> listener.accept(event));
    }

    @Override
    public boolean stop(Duration timeout) {
        return true;
    }

    @Override
    public void detach() {}
}
