package io.aplomb.cluster.node;

import io.aplomb.api.event.EventSink;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.FencingRecord;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.path.PathFault;
import io.aplomb.cluster.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node that automatically reinitializes and rejoins when the other nodes have continued without
 * it. Thread-safe.
 */
final class SupervisedNode implements ClusterNode {
    private static final Logger LOG = LoggerFactory.getLogger(SupervisedNode.class);

    private static final long RETRY_DELAY_MS = 5_000;

    private final Path state;
    private final NodeSettings settings;
    private final Starter starter;
    private final ReentrantLock lock = new ReentrantLock();

    /** Keeps the subscriptions when the node is replaced. */
    private final StateFeed feed = new StateFeed();

    private volatile LiveNode node;
    private @Nullable RequirementsSource requirements;
    private boolean stopped;

    /** A function that starts a node, as {@link LiveNode#start} does. */
    interface Starter {
        LiveNode start(Path state, NodeSettings settings, Consumer<Long> superseded)
                throws IOException;
    }

    SupervisedNode(Path state, NodeSettings settings) throws IOException {
        this(state, settings, LiveNode::start);
    }

    SupervisedNode(Path state, NodeSettings settings, Starter starter) throws IOException {
        this.state = state;
        this.settings = settings;
        this.starter = starter;
        // The node can learn that it is superseded before it has been assigned.
        lock.lock();
        try {
            this.stopped = true; // remains so if the start fails
            this.node = start();
            this.stopped = false;
        } finally {
            lock.unlock();
        }
    }

    private LiveNode start() throws IOException {
        LiveNode started = starter.start(state, settings, this::reinitialize);
        started.subscribeState(feed::publish);
        if (requirements != null) {
            started.supervisePaths(requirements);
        }
        return started;
    }

    /**
     * Reinitializes the node, retrying indefinitely, because it is of no use to the cluster until
     * that succeeds.
     */
    private void reinitialize(long generation) {
        boolean wiped = false;
        try {
            while (!isStopped()) {
                try {
                    wiped = wiped || wipe(generation);
                    restart();
                    return;
                } catch (IOException refused) {
                    LOG.error("this node cannot reinitialize yet: {}", refused.getMessage());
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isStopped() {
        lock.lock();
        try {
            return stopped;
        } finally {
            lock.unlock();
        }
    }

    /** Stops the node and wipes its store, keeping only its name and membership. */
    private boolean wipe(long generation) throws IOException, InterruptedException {
        lock.lock();
        try {
            if (stopped) {
                return false; // the directory may belong to another node by now
            }
            node.stopHere();
            NodeFiles files = new NodeFiles(state);
            Membership old = files.membership().orElse(node.state().membership());
            files.clearInitialized();
            Store.wipe(files.store());
            files.write(after(old, node.self(), generation));
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void restart() throws IOException {
        lock.lock();
        try {
            if (!stopped) {
                node = start();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the membership for the new generation, in which this node has no vote until the
     * others readmit it.
     */
    private static Membership after(Membership old, String self, long generation) {
        List<Member> members = new ArrayList<>();
        for (Member member : old.members()) {
            boolean me = member.name().equals(self);
            members.add(
                    me
                            ? member.withDataGeneration(generation).withKind(Member.Kind.LISTENER)
                            : member);
        }
        return new Membership(old.cluster(), old.id(), generation, members);
    }

    @Override
    public EventSink eventSink() {
        return settings.eventSink();
    }

    @Override
    public String self() {
        return node.self();
    }

    @Override
    public ClusterState state() {
        return node.state();
    }

    @Override
    public CompletableFuture<ClusterState> currentState() {
        return node.currentState();
    }

    @Override
    public CompletableFuture<Reply> submit(Command command) {
        return node.submit(command);
    }

    @Override
    public CompletableFuture<Reply> changeMembership(Membership known, Membership wanted) {
        return node.changeMembership(known, wanted);
    }

    @Override
    public void supervisePaths(RequirementsSource source) {
        lock.lock();
        try {
            requirements = source;
            node.supervisePaths(source);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Map<String, PathFault> excluded() {
        return node.excluded();
    }

    @Override
    public NodeView view() {
        return node.view();
    }

    @Override
    public CompletableFuture<ClusterState> recentState() {
        return node.recentState();
    }

    @Override
    public long leaseLeftMs() {
        return node.leaseLeftMs();
    }

    @Override
    public CompletableFuture<Boolean> awaitIdle(Duration timeout) {
        return node.awaitIdle(timeout);
    }

    @Override
    public CompletableFuture<AgentDebugResult> debug(AgentDebugRequest call) {
        return node.debug(call);
    }

    @Override
    public CompletableFuture<FencingRecord> fence(String target, String action, Duration timeout) {
        return node.fence(target, action, timeout);
    }

    @Override
    public Subscription subscribe(Consumer<NodeEvent> listener) {
        return node.subscribe(listener);
    }

    @Override
    public Subscription subscribeState(Consumer<ClusterState> listener) {
        return feed.subscribe(listener);
    }

    @Override
    public boolean stop(Duration timeout) {
        lock.lock();
        try {
            stopped = true;
            return node.stop(timeout);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void detach() {
        lock.lock();
        try {
            stopped = true;
            node.detach();
        } finally {
            lock.unlock();
        }
    }
}
