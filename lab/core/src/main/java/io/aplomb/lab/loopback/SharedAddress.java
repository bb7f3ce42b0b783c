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
 * Stands for VRRP where there is none: connections to an address that machines would share are
 * carried to the first of them that takes them. Any thread may ask.
 */
public final class SharedAddress implements Closeable {
    private static final int BACKLOG = 128;

    /** Loopback answers at once; a machine that hangs does so with a full queue only. */
    private static final int CONNECT_LIMIT_MS = 1_000;

    private final Shared plan;
    private final Predicate<String> alive;
    private final List<ServerSocket> listeners = new ArrayList<>();

    private SharedAddress(Shared plan, Predicate<String> alive) {
        this.plan = plan;
        this.alive = alive;
    }

    /**
     * Listens at all of its ports.
     *
     * @param alive whether a machine could say by VRRP that it is there
     */
    public static SharedAddress open(Shared plan, Predicate<String> alive) throws IOException {
        SharedAddress shared = new SharedAddress(plan, alive);
        try {
            for (int port : plan.ports()) {
                ServerSocket listener = new ServerSocket(port, BACKLOG, inet(plan.address()));
                shared.listeners.add(listener);
                Thread _ = Thread.ofVirtual().start(() -> shared.accept(listener));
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

    /** The machine that would be given a connection now; empty when none takes one. */
    public Optional<String> holder() {
        for (var machine : candidates()) {
            for (int port : plan.ports()) {
                try (Socket _ = connect(machine.getValue(), port)) {
                    return Optional.of(machine.getKey());
                } catch (IOException refused) {
                    // The next one may have it.
                }
            }
        }
        return Optional.empty();
    }

    private void accept(ServerSocket listener) {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread _ = Thread.ofVirtual().start(() -> serve(client, listener.getLocalPort()));
            } catch (IOException closed) {
                // The lab ends.
            }
        }
    }

    private void serve(Socket client, int port) {
        try (client) {
            for (var machine : candidates()) {
                try (Socket server = connect(machine.getValue(), port)) {
                    Relay.carry(client, server);
                    return;
                } catch (IOException refused) {
                    // The next one may take it.
                }
            }
        } catch (IOException gone) {
            // The client has closed first.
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
