package io.aplomb.system.machine;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.net.Relay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;

/** Forwarder from a local port on 127.0.0.1 to a loopback port inside a lab machine. */
public final class PortForwarder implements AutoCloseable {
    private static final int BACKLOG = 64;

    private final LabMachine machine;
    private final int target;
    private final ServerSocket listener;

    private PortForwarder(LabMachine machine, int target, ServerSocket listener) {
        this.machine = machine;
        this.target = target;
        this.listener = listener;
    }

    /** Starts forwarding from a free port. */
    public static PortForwarder to(LabMachine machine, int port) throws IOException {
        var listener = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        PortForwarder forwarder = new PortForwarder(machine, port, listener);
        Thread.ofVirtual().name("passage").start(forwarder::accept);
        return forwarder;
    }

    /** Returns the URL to open in a browser. */
    public String url() {
        return "http://127.0.0.1:" + listener.getLocalPort() + "/";
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> forward(client));
            } catch (IOException closed) {
                // the test is over
            }
        }
    }

    private void forward(Socket client) {
        try (client;
                SocketChannel channel = machine.call(SocketChannel::open);
                Socket server = channel.socket()) {
            server.connect(new InetSocketAddress("127.0.0.1", target));
            Relay.relay(client, server);
        } catch (IOException unreachable) {
            // the browser sees its connection close, as it would with a direct connection
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
