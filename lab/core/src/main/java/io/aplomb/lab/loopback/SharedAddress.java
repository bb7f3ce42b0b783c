package io.aplomb.lab.loopback;

import io.aplomb.base.net.IpAddress;
import io.aplomb.lab.loopback.LoopbackTopology.Shared;
import io.aplomb.lab.net.Relay;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Emulates a VRRP virtual IP in loopback mode by relaying each connection to the first candidate
 * machine that accepts it. Thread-safe.
 */
public final class SharedAddress implements Closeable {
    private static final int BACKLOG = 128;

    /**
     * Loopback connections complete at once, even to a suspended machine, unless its accept queue
     * is full.
     */
    private static final int CONNECT_LIMIT_MS = 1_000;

    private final Shared plan;
    private final Predicate<String> alive;
    private final List<ServerSocket> listeners = new ArrayList<>();

    private SharedAddress(Shared plan, Predicate<String> alive) {
        this.plan = plan;
        this.alive = alive;
    }

    /**
     * Listens on all ports of the virtual IP.
     *
     * @param alive whether the named machine would be able to send VRRP adverts
     */
    public static SharedAddress open(Shared plan, Predicate<String> alive) throws IOException {
        SharedAddress shared = new SharedAddress(plan, alive);
        try {
            for (int port : plan.ports()) {
                ServerSocket listener = new ServerSocket(port, BACKLOG, inet(plan.address()));
                shared.listeners.add(listener);
                Thread.ofVirtual().start(() -> shared.accept(listener));
            }
            return shared;
        } catch (IOException refused) {
            shared.close();
            throw refused;
        }
    }

    public IpAddress address() {
        return plan.address();
    }

    /** Returns the machine that would receive a connection now; empty if none accepts one. */
    public Optional<String> holder() {
        for (var machine : candidates()) {
            for (int port : plan.ports()) {
                try (Socket _ = connect(machine.getValue(), port)) {
                    return Optional.of(machine.getKey());
                } catch (IOException refused) {
                    // Try the next candidate.
                }
            }
        }
        return Optional.empty();
    }

    private void accept(ServerSocket listener) {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> serve(client, listener.getLocalPort()));
            } catch (IOException closed) {
                // The lab is shutting down.
            }
        }
    }

    private void serve(Socket client, int port) {
        try (client) {
            for (var machine : candidates()) {
                try (Socket server = connect(machine.getValue(), port)) {
                    Relay.relay(client, server);
                    return;
                } catch (IOException refused) {
                    // Try the next candidate.
                }
            }
        } catch (IOException gone) {
            // The client closed the connection first.
        }
    }

    private List<Map.Entry<String, IpAddress>> candidates() {
        return plan.machines().entrySet().stream()
                .filter(machine -> alive.test(machine.getKey()))
                .toList();
    }

    private static Socket connect(IpAddress machine, int port) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(inet(machine), port), CONNECT_LIMIT_MS);
            return socket;
        } catch (IOException refused) {
            socket.close();
            throw refused;
        }
    }

    private static InetAddress inet(IpAddress address) throws IOException {
        return InetAddress.getByAddress(address.toBytes());
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
    }
}
