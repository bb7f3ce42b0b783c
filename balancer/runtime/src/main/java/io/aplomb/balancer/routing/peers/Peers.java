package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.LogTarget;
import io.aplomb.balancer.model.PeersSection;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.transport.Admission;
import io.aplomb.balancer.transport.Connections;
import io.aplomb.balancer.transport.Listener;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.Loops;
import io.aplomb.balancer.transport.TlsContexts;
import io.aplomb.balancer.transport.Transport;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The {@code peers} sections at work: stick tables are kept together with other machines, be they
 * Aplombs or HAProxys.
 *
 * <p>Outlives reloads: what a new configuration leaves as it is keeps its connections.
 */
public final class Peers implements AutoCloseable {

    private static final int BUFFER_OCTETS = 16_384;

    /** A process that ends waits no longer for the one that follows. */
    private static final long HANDOVER_MS = 5_000;

    /** Takes lines to the {@code log} targets of a section; the level is a syslog severity. */
    @FunctionalInterface
    public interface Log {
        void write(List<LogTarget> targets, int level, String line);
    }

    private final Transport transport;
    private final Log log;
    private @Nullable Loops loops;
    private final List<CompletableFuture<Boolean>> handovers = new ArrayList<>();
    private volatile Map<String, PeerGroup> groups = Map.of();

    /** Nothing runs before {@link #use}. */
    public Peers(Transport transport, Log log) {
        this.log = log;
        this.transport = transport;
    }

    /**
     * Connects the machines of a configuration, and leaves those of the former one.
     *
     * @param tables all stick tables of the configuration
     * @param tls its certificates
     */
    public synchronized void use(
            ProxyConfig config, Collection<StickTable> tables, TlsContexts tls) {
        Map<String, PeerGroup> next = new LinkedHashMap<>();
        Map<String, PeerGroup> former = groups;
        for (PeersSection section : config.peers().values()) {
            if (section.bind() == null) {
                continue;
            }
            List<StickTable> shared =
                    tables.stream()
                            .filter(table -> section.name().equals(table.spec().peers()))
                            .sorted(Comparator.comparing(StickTable::name))
                            .toList();
            PeerGroup running = former.get(section.name());
            boolean goesOn = running != null && running.is(section, shared, tls);
            PeerGroup group = running != null && goesOn ? running : made(section, shared);
            group.use(tls);
            next.put(section.name(), group);
            if (!goesOn) {
                loop().execute(group::start);
            }
        }
        groups = next;
        for (PeerGroup group : former.values()) {
            if (!next.containsValue(group)) {
                loop().execute(group::stop);
            }
        }
    }

    private PeerGroup made(PeersSection section, List<StickTable> tables) {
        Loop loop = loop();
        Connections connections =
                new Connections(transport, loop.allocator(), BUFFER_OCTETS, _ -> {});
        return new PeerGroup(section, tables, loop, connections, log);
    }

    /** One thread, and only where there are peers. */
    private Loop loop() {
        if (loops == null) {
            loops = Loops.start(transport, 1);
        }
        return loops.all().getFirst();
    }

    /** Takes the connections of the others to a section of that name. */
    public Admission door(String section) {
        return new Door(section);
    }

    private final class Door implements Admission {
        private final String section;

        Door(String section) {
            this.section = section;
        }

        @Override
        public long tryEnter() {
            return 0;
        }

        @Override
        public void accepted(Listener listener, Channel connection, Loop loop) {
            PeerGroup group = groups.get(section);
            if (group == null) {
                connection.unsafe().closeForcibly();
            } else {
                group.accepted(connection);
            }
        }
    }

    /** Peers that are connected now. */
    public int connected() {
        return (int)
                groups.values().stream()
                        .flatMap(group -> group.statuses().stream())
                        .filter(PeerStatus::connected)
                        .count();
    }

    /** {@code show peers [SECTION]} of the runtime socket. */
    public String show(List<String> words) {
        return PeersText.of(groups.values(), words);
    }

    /**
     * Gives the tables to the process that follows this one on the same machine, if there is one.
     * Returns at once; {@link #close} waits for it. To be called when nothing listens any more.
     */
    public synchronized void handOver() {
        for (PeerGroup group : groups.values()) {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            handovers.add(done);
            loop().execute(() -> group.handOver(done));
        }
        groups = Map.of();
    }

    /** Hangs up. */
    @Override
    public synchronized void close() {
        groups = Map.of();
        for (CompletableFuture<Boolean> handover : handovers) {
            boolean _ =
                    handover.completeOnTimeout(false, HANDOVER_MS, TimeUnit.MILLISECONDS).join();
        }
        if (loops != null) {
            loops.stop();
            loops = null;
        }
    }
}
