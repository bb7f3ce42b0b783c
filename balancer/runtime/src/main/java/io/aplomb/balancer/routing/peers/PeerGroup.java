package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.PeersSection;
import io.aplomb.balancer.model.PeersSection.Peer;
import io.aplomb.balancer.model.TlsServer;
import io.aplomb.balancer.routing.peers.Contact.Step;
import io.aplomb.balancer.routing.peers.Greeting.Status;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.transport.Connections;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.TlsContexts;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One {@code peers} section at work: its connections, and the changes of its tables on their way.
 *
 * <p>On the loop of the peers, except for what says otherwise.
 */
final class PeerGroup implements PeerConnection.Host {

    private static final Logger LOG = LoggerFactory.getLogger(PeerGroup.class);

    private static final int WARNING_LEVEL = 4;
    private static final int NOTICE_LEVEL = 5;

    private static final long TICK_MS = 250;

    /** Who calls has to say who it is in this time, TLS included. */
    private static final long GREETING_MS = 5_000;

    /** Changes wait this long for others to go with them. */
    private static final long GATHERING_MS = 10;

    /** Peers that hung up on each other call again at different times. */
    private static final long CHANCE_MS = 2_000;

    private final PeersSection section;
    private final List<StickTable> tables;
    private final Loop loop;
    private final Connections connections;
    private final Resync resync;
    private final Peers.Log log;
    private final Map<String, Remote> remotes = new LinkedHashMap<>();
    private final AtomicBoolean gathering = new AtomicBoolean();
    private @Nullable ScheduledFuture<?> ticking;

    /** To a process that ran on this machine before. */
    private @Nullable PeerConnection former;

    private volatile List<PeerStatus> statuses = List.of();
    private volatile boolean complete;
    private volatile long resyncEndsMs;
    private volatile TlsContexts tls = TlsContexts.NONE;

    PeerGroup(
            PeersSection section,
            Collection<StickTable> tables,
            Loop loop,
            Connections connections,
            Peers.Log log) {
        this.log = log;
        this.section = section;
        this.tables = List.copyOf(tables);
        this.loop = loop;
        this.connections = connections;
        this.resync = new Resync(nowMs());
        for (Peer peer : section.peers()) {
            if (!peer.name().equals(section.localPeer())) {
                remotes.put(peer.name(), new Remote(peer, links(), nowMs()));
            }
        }
        publish(nowMs());
    }

    private List<TableLink> links() {
        List<TableLink> links = new ArrayList<>();
        for (StickTable table : tables) {
            links.add(new TableLink(table, links.size() + 1));
        }
        return links;
    }

    void start() {
        tables.forEach(table -> table.onChange(this::changed));
        ticking =
                loop.executor().scheduleAtFixedRate(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    void stop() {
        if (ticking != null) {
            ticking.cancel(false);
        }
        for (Remote remote : remotes.values()) {
            PeerConnection connection = remote.connection;
            remote.connection = null;
            if (connection != null) {
                connection.close();
            }
        }
    }

    /**
     * Leaves the others and gives the tables to the process that follows this one, if there is one.
     *
     * @param done completed with whether there was one
     */
    void handOver(CompletableFuture<Boolean> done) {
        stop();
        new Handover(section, links(), this::dial, loop, done).call();
    }

    /** Whether this is what a configuration asks for. From any thread. */
    boolean is(PeersSection wanted, Collection<StickTable> itsTables, TlsContexts contexts) {
        return section.localPeer().equals(wanted.localPeer())
                && section.peers().equals(wanted.peers())
                && section.log().equals(wanted.log())
                && section.updatesAtOnce() == wanted.updatesAtOnce()
                && Objects.equals(tlsOf(section), tlsOf(wanted))
                && tables.equals(List.copyOf(itsTables))
                && trustsAs(contexts);
    }

    /** A peer whose certificate is revoked must not stay connected. */
    private boolean trustsAs(TlsContexts newer) {
        Bind bind = section.bind();
        return (bind == null || bind.tls() == null || newer.admitsAs(bind, tls, bind))
                && section.peers().stream()
                        .allMatch(peer -> peer.tls() == null || newer.verifiesAs(peer.tls(), tls));
    }

    private static @Nullable TlsServer tlsOf(PeersSection section) {
        return section.bind() == null ? null : section.bind().tls();
    }

    /** Uses the certificates of another configuration from now on. From any thread. */
    void use(TlsContexts contexts) {
        tls = contexts;
    }

    /** From any thread. */
    PeersSection section() {
        return section;
    }

    /** How things stood a moment ago. From any thread. */
    List<PeerStatus> statuses() {
        return statuses;
    }

    /** Whether all that others knew has been learnt. From any thread. */
    boolean isComplete() {
        return complete;
    }

    /** How long a peer to learn from is still waited for. From any thread. */
    long resyncEndsInMs() {
        return resyncEndsMs - nowMs();
    }

    /** Of a peer with which nothing was exchanged yet. From any thread. */
    PeerStatus initialStatus(Peer peer) {
        return new Remote(peer, links(), 0).status(0);
    }

    /** Somebody changed an entry. From any thread. */
    private void changed() {
        if (gathering.compareAndSet(false, true)) {
            ScheduledFuture<?> _ =
                    loop.executor().schedule(this::tell, GATHERING_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void tell() {
        gathering.set(false);
        for (Remote remote : remotes.values()) {
            if (remote.connection != null) {
                remote.connection.say();
            }
        }
    }

    private void tick() {
        long nowMs = nowMs();
        resync.tick(nowMs);
        for (Remote remote : remotes.values()) {
            step(remote, remote.contact.due(nowMs), nowMs);
        }
        tell();
        publish(nowMs);
    }

    private void publish(long nowMs) {
        complete = resync.isComplete();
        resyncEndsMs = resync.waitsUntilMs();
        statuses = remotes.values().stream().map(remote -> remote.status(nowMs)).toList();
    }

    private void step(Remote remote, Step step, long nowMs) {
        PeerConnection connection = remote.connection;
        switch (step) {
            case NOTHING -> {}
            case CALL -> call(remote, nowMs);
            case BEAT -> {
                if (connection != null) {
                    connection.say(PeerMessage.Control.HEARTBEAT);
                    remote.contact.spoke(nowMs);
                    remote.counts = remote.counts.heartbeatSaid();
                }
            }
            case HANG_UP -> {
                remote.counts = remote.counts.silence();
                hangUp(remote);
            }
        }
    }

    private void call(Remote remote, long nowMs) {
        remote.contact.calling(nowMs);
        remote.counts = remote.counts.call();
        remote.lastStatus = Status.CONNECTING;
        Greeting greeting =
                new Greeting(
                        remote.minorVersion,
                        remote.peer.name(),
                        section.localPeer(),
                        ProcessHandle.current().pid());
        PeerConnection connection = new PeerConnection(this, greeting);
        remote.connection = connection;
        dial(remote.peer, connection);
    }

    private void dial(Peer peer, PeerConnection connection) {
        try {
            SocketAddress address = connections.address(peer.endpoint());
            Channel channel = connections.newConnection(address);
            if (peer.tls() != null) {
                channel.pipeline()
                        .addLast(
                                tls.connectingTo(
                                        peer.tls(), loop.allocator(), address.toString(), null));
            }
            prepare(channel, connection);
            ChannelFuture _ = loop.executor().register(channel);
            ChannelFuture _ =
                    Connections.connect(channel, address)
                            .addListener(ChannelFutureListener.CLOSE_ON_FAILURE)
                            .addListener(
                                    future -> {
                                        if (!future.isSuccess()) {
                                            connection.failed();
                                        }
                                    });
        } catch (IOException unreachable) {
            connection.failed();
        }
    }

    private static void prepare(Channel channel, PeerConnection connection) {
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        channel.config().setAutoClose(true);
        channel.pipeline().addLast(connection);
    }

    /** Somebody came in: from any thread, not registered yet. */
    void accepted(Channel channel) {
        Bind bind = section.bind();
        if (bind != null && bind.tls() != null) {
            channel.pipeline().addLast(tls.acceptedOn(bind));
        }
        PeerConnection connection = new PeerConnection(this, null);
        prepare(channel, connection);
        ChannelFuture _ = loop.executor().register(channel);
        ScheduledFuture<?> _ =
                loop.executor()
                        .schedule(
                                connection::closeUnlessGreeted, GREETING_MS, TimeUnit.MILLISECONDS);
    }

    private void hangUp(Remote remote) {
        PeerConnection connection = remote.connection;
        if (connection != null) {
            ended(connection);
            connection.close();
        }
    }

    private @Nullable Remote of(PeerConnection connection) {
        for (Remote remote : remotes.values()) {
            if (remote.connection == connection) {
                return remote;
            }
        }
        return null;
    }

    private void warn(String what) {
        // Names in it come from whoever connects.
        String printable = what.replaceAll("\\p{Cntrl}", "?");
        LOG.warn("peers {}: {}", section.name(), printable);
        log(WARNING_LEVEL, printable);
    }

    private void log(int level, String what) {
        log.write(section.log(), level, "Peers %s: %s.".formatted(section.name(), what));
    }

    // PeerConnection.Host

    @Override
    public @Nullable Status greeted(PeerConnection connection, Greeting greeting) {
        if (!greeting.to().equals(section.localPeer())) {
            warn(
                    "%s calls for '%s', but this machine is '%s'"
                            .formatted(greeting.from(), greeting.to(), section.localPeer()));
            return Status.WRONG_HOST;
        }
        boolean timed = greeting.minorVersion() >= Greeting.MINOR_VERSION;
        if (greeting.from().equals(section.localPeer())) {
            // A former process of this machine hands its tables over, and then ends.
            former = connection;
            // It begins by itself.
            boolean _ = resync.asks(greeting.from());
            connection.begin(
                    new PeerSession(
                            greeting.from(), links(), resync, timed, section.updatesAtOnce()));
            return Status.SUCCESS;
        }
        Remote remote = remotes.get(greeting.from());
        if (remote == null) {
            warn("'%s' is no peer of it".formatted(greeting.from()));
            return Status.UNKNOWN_PEER;
        }
        PeerConnection own = remote.connection;
        boolean first = section.localPeer().compareTo(greeting.from()) < 0;
        if (own != null && own.awaitsAnswer() && first) {
            // Both call at the same time: the call of the first name is the one to be answered.
            return null;
        }
        // Whoever calls has no connection, or thinks so.
        hangUp(remote);
        remote.connection = connection;
        begin(remote, timed);
        return Status.SUCCESS;
    }

    @Override
    public void answered(PeerConnection connection, @Nullable Status status) {
        Remote remote = of(connection);
        if (remote == null) {
            return;
        }
        if (status == Status.SUCCESS) {
            begin(remote, remote.minorVersion >= Greeting.MINOR_VERSION);
            return;
        }
        if (status == Status.BAD_VERSION) {
            remote.minorVersion = 0;
        }
        if (status != remote.lastStatus) {
            warn(remote.peer.name() + " answers " + status);
        }
        remote.lastStatus = status;
    }

    private void begin(Remote remote, boolean timed) {
        PeerConnection connection = remote.connection;
        if (connection != null) {
            remote.contact.together(nowMs());
            remote.lastStatus = Status.SUCCESS;
            remote.greetedMs = nowMs();
            connection.begin(
                    new PeerSession(
                            remote.peer.name(),
                            remote.tables,
                            resync,
                            timed,
                            section.updatesAtOnce()));
            log(NOTICE_LEVEL, remote.peer.name() + " is connected");
        }
    }

    @Override
    public void heard(PeerConnection connection, PeerMessage message) {
        Remote remote = of(connection);
        if (remote != null) {
            remote.contact.heard(nowMs());
            if (message == PeerMessage.Control.HEARTBEAT) {
                remote.counts = remote.counts.heartbeatHeard();
            } else if (message instanceof PeerMessage.Control) {
                // The end of a lesson frees what was held for the other peers.
                changed();
            }
        }
    }

    @Override
    public void faulty(PeerConnection connection, PeerFault fault) {
        Remote remote = of(connection);
        String name = remote == null ? "somebody" : remote.peer.name();
        warn(name + " said " + fault.getMessage());
        if (remote != null) {
            remote.counts = remote.counts.fault();
        }
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void ended(PeerConnection connection) {
        if (connection == former) {
            former = null;
            resync.lost(section.localPeer(), nowMs());
        }
        Remote remote = of(connection);
        if (remote != null) {
            remote.connection = null;
            if (remote.lastStatus == Status.SUCCESS) {
                log(NOTICE_LEVEL, remote.peer.name() + " is disconnected");
            }
            resync.lost(remote.peer.name(), nowMs());
            remote.contact.apart(nowMs(), ThreadLocalRandom.current().nextLong(CHANCE_MS));
        }
    }
}
