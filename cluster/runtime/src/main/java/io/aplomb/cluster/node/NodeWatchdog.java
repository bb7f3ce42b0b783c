package io.aplomb.cluster.node;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.LeaseTiming;
import io.aplomb.cluster.link.Peer;
import io.aplomb.cluster.model.SafetySettings;
import io.aplomb.cluster.watchdog.LeaseWatchdog;
import io.aplomb.cluster.watchdog.LeaseWatchdogLog;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings;
import io.aplomb.cluster.watchdog.WatchdogReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a node to its lease watchdog: passes it the members, keys, settings and lease
 * configuration, and turns its messages into controller inputs and log entries.
 *
 * <p>A starting daemon knows only its last snapshot, while the watchdog may hold newer values from
 * the previous daemon. Until the controller has configured the lease, the settings therefore stay
 * as they are, and a watchdog with a session only learns of additional members.
 *
 * <p>Thread-safe.
 */
final class NodeWatchdog implements LeaseWatchdog.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatchdog.class);

    /** Time for which a peer may be connected but unheard before that is logged. */
    private static final long UNHEARD_WARNING_NS = TimeUnit.SECONDS.toNanos(8);

    private final Consumer<Input> inputs;
    private final ClusterEventEmitter emitter;
    private final LeaseWatchdog watchdog;

    /** Confined to the controller thread, as are the next two fields. */
    private final LeaseFile file;

    private final Map<String, Long> unheardSinceNs = new HashMap<>();
    private final Set<String> warned = new HashSet<>();

    /** The peers that were heard at the last poll. */
    private Set<String> heard = Set.of();

    /** The members that the links know, by name. */
    private volatile Map<String, Peer> linked = Map.of();

    private List<Peer> members = List.of();
    private SafetySettings settings = SafetySettings.DEFAULT;
    private boolean joined;

    // The controller's last configuration, and a limit for it. Confined to the controller thread.
    private @Nullable LeaseConfiguration configured;
    private int daemonTimeoutLimitMs = Integer.MAX_VALUE;

    /**
     * Attaches to the watchdog of a state directory, or starts one.
     *
     * @param inputs receives the inputs for the controller, and must not block
     */
    NodeWatchdog(
            Path state,
            NodeSettings node,
            String self,
            Consumer<Input> inputs,
            ClusterEventEmitter emitter)
            throws IOException {
        this.inputs = inputs;
        this.emitter = emitter;
        this.file = new LeaseFile(state, System.nanoTime());
        this.watchdog = LeaseWatchdog.open(state, node.watchdog(), self, file::longestMs, this);
        emitter.replayWatchdogLog(new LeaseWatchdogLog(state));
    }

    LeaseWatchdog handle() {
        return watchdog;
    }

    /** Sets the members. Call this before the links learn of them. */
    synchronized void setMembers(List<Peer> next) {
        members = next;
        linked = next.stream().collect(Collectors.toMap(Peer::name, peer -> peer));
        if (joined || watchdog.configuration().ownSession() == 0) {
            watchdog.setMembers(next);
        } else {
            Map<String, Peer> merged = new TreeMap<>(linked);
            watchdog.members().forEach(known -> merged.put(known.name(), known));
            watchdog.setMembers(List.copyOf(merged.values()));
        }
    }

    synchronized void setSettings(SafetySettings next) {
        settings = next;
        if (joined) {
            watchdog.configure(LeaseWatchdogSettings.of(next));
        }
    }

    /** Applies a configuration from the controller, on its thread. */
    void configure(LeaseConfiguration wanted) {
        synchronized (this) {
            if (!joined) {
                joined = true;
                setMembers(members);
                setSettings(settings);
            }
        }
        configured = wanted;
        LeaseTiming timing = wanted.timing();
        int leaseMs = file.use(timing.leaseMs(), System.nanoTime());
        watchdog.configure(
                new LeaseConfiguration(
                        wanted.id(),
                        wanted.ownSession(),
                        wanted.voters(),
                        wanted.sessions(),
                        new LeaseTiming(
                                timing.heartbeatMs(),
                                timing.silenceMs(),
                                leaseMs,
                                Math.min(timing.daemonTimeoutMs(), daemonTimeoutLimitMs)),
                        wanted.policy(),
                        wanted.unguarded()));
    }

    /** Sets an upper limit for {@code daemon-timeout}, on the controller thread. */
    void limitDaemonTimeout(int limitMs) {
        if (limitMs != daemonTimeoutLimitMs) {
            daemonTimeoutLimitMs = limitMs;
            if (configured != null) {
                configure(configured);
            }
        }
    }

    /** Returns the key that a member needs to verify this node's heartbeats. */
    Optional<ByteString> keyFor(String peer) {
        return Optional.ofNullable(linked.get(peer)).map(watchdog::keyFor);
    }

    void keyReceived(String peer, ByteString key) {
        Optional.ofNullable(linked.get(peer)).ifPresent(member -> watchdog.setKey(member, key));
    }

    /**
     * Sends a keepalive and performs the periodic checks. The controller thread calls this several
     * times a second.
     *
     * @param isLinked whether the link to a peer is up
     */
    void poll(boolean leaderContact, Predicate<String> isLinked) {
        watchdog.keepalive(leaderContact);
        long nowNs = System.nanoTime();
        LeaseStatus status = watchdog.status();
        if (status.configurationId().equals(watchdog.configuration().id())) {
            file.poll(nowNs);
        } else {
            file.postpone(nowNs);
        }
        status.peers().forEach((name, peer) -> checkPeer(name, peer, isLinked.test(name), nowNs));
        heard = status.heard();
    }

    private void checkPeer(String name, LeaseStatus.Peer peer, boolean isLinked, long nowNs) {
        if (heard.contains(name) && !peer.heard() && peer.silentMs() >= 0 && hasSession(name)) {
            emitter.peerLost(name, peer.silentMs());
        }
        if (peer.heard() || !isLinked) {
            unheardSinceNs.remove(name);
            warned.remove(name);
        } else if (nowNs - unheardSinceNs.computeIfAbsent(name, _ -> nowNs) > UNHEARD_WARNING_NS
                && warned.add(name)) {
            Peer member = linked.get(name);
            LOG.warn(
                    "{} is connected over TCP, but does not answer heartbeats: make sure that firewalls pass UDP to and from {}",
                    name,
                    member == null ? name : member.addresses());
        }
    }

    private boolean hasSession(String name) {
        return watchdog.configuration().sessions().containsKey(name);
    }

    /** Ends the handle after a failed start, without harming an earlier daemon's resources. */
    void abandon() {
        if (watchdog.configuration().ownSession() == 0) {
            watchdog.shutDown();
        } else {
            watchdog.detach();
        }
    }

    @Override
    public void status(LeaseStatus status) {
        inputs.accept(new Input.LeaseChanged(status));
    }

    @Override
    public void report(WatchdogReport report) {
        switch (report) {
            case WatchdogReport.Lapsed lapsed ->
                    LOG.warn(
                            "the lease has expired (detected {} ms late): {}",
                            lapsed.lateMs(),
                            lapsed.policy());
            case WatchdogReport.Stopped stopped -> {
                emitter.watchdogStopped(stopped);
                LOG.warn("the lease watchdog stopped {}: {}", stopped.id(), stopped.rc());
            }
            case WatchdogReport.Demoted demoted ->
                    LOG.warn("the lease watchdog demoted {}", demoted.id());
            case WatchdogReport.AllStopped all ->
                    LOG.warn(
                            "the lease watchdog finished in {} ms, {} failed",
                            all.ms(),
                            all.failed());
            case WatchdogReport.SelfFencing self ->
                    LOG.error("resetting this machine: {}", self.method());
            case WatchdogReport.Message remark -> LOG.warn("lease watchdog: {}", remark.text());
        }
    }
}
