package io.aplomb.vip.virtualserver;

import io.aplomb.api.event.EventSink;
import io.aplomb.vip.model.VrrpConfig;
import java.io.Closeable;
import java.io.IOException;
import java.util.Set;

/**
 * All virtual servers of a machine, across configuration reloads. Thread-safe; calls are
 * serialized.
 */
public final class Layer4Node implements Closeable {

    private final ServerTables proxy;
    private final EventSink events;
    private Layer4Servers servers;

    private Layer4Node(ServerTables proxy, EventSink events, Layer4Servers servers) {
        this.proxy = proxy;
        this.events = events;
        this.servers = servers;
    }

    /**
     * Populates the kernel's tables, replacing what a killed predecessor left, and starts the
     * checks.
     *
     * @param plan a plan without refusals
     * @param proxy serves what the kernel cannot; the node takes ownership
     * @param events receives the state changes of real servers
     * @throws IOException if an engine cannot be opened
     */
    public static Layer4Node start(
            VrrpConfig config, Layer4Plan plan, ServerTables proxy, EventSink events)
            throws IOException {
        return new Layer4Node(
                proxy, events, Layer4Servers.start(config, plan, proxy, Set.of(), events));
    }

    /**
     * Applies a new configuration. Connections are kept, but nftables loses its persistence
     * entries. A real server that is down stays down until its checks succeed.
     *
     * @throws IOException if an engine cannot be opened; the virtual servers then stay as they are,
     *     without checks, until the next reload
     */
    public synchronized void reload(VrrpConfig config, Layer4Plan plan) throws IOException {
        servers.halt();
        Layer4Servers before = servers;
        servers = Layer4Servers.start(config, plan, proxy, before.dead(), events);
        before.retire(servers);
    }

    /** Returns the current status. */
    public synchronized Layer4Report report() {
        return new Layer4Report(servers.report());
    }

    /** Removes everything from the kernel's tables. */
    @Override
    public synchronized void close() {
        servers.close();
    }
}
