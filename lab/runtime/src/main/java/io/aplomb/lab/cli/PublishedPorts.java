package io.aplomb.lab.cli;

import io.aplomb.lab.Lab;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.net.Relay;
import io.aplomb.lab.topology.MachinePlan;
import io.aplomb.lab.topology.MachinePlan.PublishedPort;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Forwards ports on the host's 127.0.0.1 to lab machines. This process relays the bytes, so no
 * packet ever leaves the lab.
 */
public final class PublishedPorts implements Closeable {
    private static final int BACKLOG = 128;
    private static final int CONNECT_LIMIT_MS = 5_000;

    private record Port(LabMachine machine, PublishedPort plan, ServerSocket listener) {
        String url() {
            String scheme = plan.tls() ? "https" : "http";
            return "%s://127.0.0.1:%d/".formatted(scheme, listener.getLocalPort());
        }

        String describe() {
            String taken =
                    listener.getLocalPort() == plan.port() ? "" : " (" + plan.port() + " is taken)";
            return "%s%s is %s, as %s reaches it"
                    .formatted(url(), taken, plan.target(), machine.name());
        }
    }

    private final List<Port> ports = new ArrayList<>();

    /**
     * Opens all ports that the topology publishes, substituting a free port for any that is taken.
     */
    public static PublishedPorts open(Lab lab) throws IOException {
        PublishedPorts all = new PublishedPorts();
        try {
            for (MachinePlan machine : lab.topology().machines()) {
                for (PublishedPort plan : machine.published()) {
                    Port port = new Port(lab.machine(machine.name()), plan, listen(plan.port()));
                    all.ports.add(port);
                    Thread.ofVirtual().name("published").start(() -> accept(port));
                }
            }
            return all;
        } catch (IOException refused) {
            all.close();
            throw refused;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try {
            return new ServerSocket(port, BACKLOG, loopback);
        } catch (IOException taken) {
            return new ServerSocket(0, BACKLOG, loopback);
        }
    }

    private static InetSocketAddress target(LabMachine machine, PublishedPort plan) {
        return new InetSocketAddress(
                plan.target().address().map(Object::toString).orElseGet(machine::address),
                plan.target().port());
    }

    private static void accept(Port port) {
        while (!port.listener().isClosed()) {
            try {
                Socket client = port.listener().accept();
                Thread.ofVirtual().start(() -> relay(port, client));
            } catch (IOException closed) {
                // The lab is shutting down.
            }
        }
    }

    private static void relay(Port port, Socket client) {
        try (client;
                SocketChannel channel = port.machine().call(SocketChannel::open);
                Socket server = channel.socket()) {
            server.connect(target(port.machine(), port.plan()), CONNECT_LIMIT_MS);
            Relay.relay(client, server);
        } catch (IOException unreachable) {
            // The client sees its connection close, much as with a direct connection.
        }
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException gone) {
            // The socket is closed regardless.
        }
    }

    /** Returns one line per port that describes its destination. */
    public List<String> describe() {
        return ports.stream().map(Port::describe).toList();
    }

    /** Returns the URLs to open in a browser. */
    List<String> urls() {
        return ports.stream().map(Port::url).toList();
    }

    @Override
    public void close() {
        ports.forEach(port -> closeQuietly(port.listener()));
    }
}
