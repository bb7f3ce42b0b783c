package io.aplomb.system.machine;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.net.Relay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;

/** A port of 127.0.0.1 behind which one of a machine's own loopback ports answers. */
public final class Passage implements AutoCloseable {
    private static final int BACKLOG = 64;

    private final LabMachine machine;
    private final int target;
    private final ServerSocket listener;

    private Passage(LabMachine machine, int target, ServerSocket listener) {
        this.machine = machine;
        this.target = target;
        this.listener = listener;
    }

    /** Opens one, on a free port. */
    public static Passage to(LabMachine machine, int port) throws IOException {
        var listener = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        Passage passage = new Passage(machine, port, listener);
        Thread _ = Thread.ofVirtual().name("passage").start(passage::accept);
        return passage;
    }

    /** What to open in a browser. */
    public String url() {
        return "http://127.0.0.1:" + listener.getLocalPort() + "/";
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread _ = Thread.ofVirtual().start(() -> carry(client));
            } catch (IOException closed) {
                // the test is over
            }
        }
    }

    private void carry(Socket client) {
        try (client;
                SocketChannel channel = machine.call(SocketChannel::open);
                Socket server = channel.socket()) {
            server.connect(new InetSocketAddress("127.0.0.1", target));
            Relay.carry(client, server);
        } catch (IOException unreachable) {
            // the browser sees its connection end, as when it had asked there itself
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
