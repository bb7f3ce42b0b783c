package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.LogTarget;
import io.aplomb.balancer.model.PeersSection;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.netty.NativeSocket;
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
 * Runtime of all {@code peers} sections, which replicate stick tables with other Aplomb or HAProxy
 * instances.
 *
 * <p>Survives reloads; unchanged sections keep their connections. Thread-safe.
 */
public final class Peers implements AutoCloseable {

    private static final int BUFFER_BYTES = 16_384;

    /** Maximum time that a stopping process waits for the handover to its successor. */
    private static final long HANDOVER_MS = 5_000;

    /** Writes lines to a section's {@code log} targets. The level is a syslog severity. */
    @FunctionalInterface
    public interface Log {
        void write(List<LogTarget> targets, int level, String line);
    }

    private final Transport transport;
    private final Log log;
    private @Nullable Loops loops;
    private final List<CompletableFuture<Boolean>> handovers = new ArrayList<>();
    private volatile Map<String, PeerGroup> groups = Map.of();

    /** Creates an idle instance; replication starts with {@link #use}. */
    public Peers(Transport transport, Log log) {
        this.log = log;
        this.transport = transport;
    }

    /**
     * Starts the sections of a configuration and stops those that were changed or removed.
     *
     * @param tables all stick tables of the configuration
     * @param tls its certificates
     */
    public synchronized void use(
            ProxyConfig config, Collection<StickTable> tables, TlsContexts tls) {
        Map<String, PeerGroup> next = new LinkedHashMap<>();
        Map<String, PeerGroup> previous = groups;
        for (PeersSection section : config.peers().values()) {
            if (section.bind() == null) {
                continue;
            }
            List<StickTable> shared =
                    tables.stream()
                            .filter(table -> section.name().equals(table.spec().peers()))
                            .sorted(Comparator.comparing(StickTable::name))
                            .toList();
            PeerGroup running = previous.get(section.name());
            boolean unchanged = running != null && running.matches(section, shared, tls);
            PeerGroup group = running != null && unchanged ? running : newGroup(section, shared);
            group.use(tls);
            next.put(section.name(), group);
            if (!unchanged) {
                loop().execute(group::start);
            }
        }
        groups = next;
        for (PeerGroup group : previous.values()) {
            if (!next.containsValue(group)) {
                loop().execute(group::stop);
            }
        }
    }

    private PeerGroup newGroup(PeersSection section, List<StickTable> tables) {
        Loop loop = loop();
        Connections connections =
                new Connections(transport, loop.allocator(), BUFFER_BYTES, _ -> {});
        return new PeerGroup(section, tables, loop, connections, log);
    }

    /** Returns the single peers event loop, starting it on first use. */
    private Loop loop() {
        if (loops == null) {
            loops = Loops.start(transport, 1);
        }
        return loops.all().getFirst();
    }

    /** Returns the handler for incoming connections to the named section. */
    public Admission admission(String section) {
        return new PeerAdmission(section);
    }

    private final class PeerAdmission implements Admission {
        private final String section;

        PeerAdmission(String section) {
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
                NativeSocket.closeUnregistered(connection);
            } else {
                group.accepted(connection);
            }
        }
    }

    /** Returns the number of connected peers. */
    public int connected() {
        return (int)
                groups.values().stream()
                        .flatMap(group -> group.statuses().stream())
                        .filter(PeerStatus::connected)
                        .count();
    }

    /** Runs {@code show peers [SECTION]}. */
    public String show(List<String> arguments) {
        return PeersText.of(groups.values(), arguments);
    }

    /**
     * Starts transferring the tables to the successor process on this machine, if any. Does not
     * block; {@link #close} waits for completion. Must be called after the listeners are closed.
     */
    public synchronized void handOver() {
        for (PeerGroup group : groups.values()) {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            handovers.add(done);
            loop().execute(() -> group.handOver(done));
        }
        groups = Map.of();
    }

    /** Waits for pending handovers and closes all connections. */
    @Override
    public synchronized void close() {
        groups = Map.of();
        for (CompletableFuture<Boolean> handover : handovers) {
            handover.completeOnTimeout(false, HANDOVER_MS, TimeUnit.MILLISECONDS).join();
        }
        if (loops != null) {
            loops.stop();
            loops = null;
        }
    }
}
