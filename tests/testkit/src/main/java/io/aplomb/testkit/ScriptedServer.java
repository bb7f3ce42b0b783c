package io.aplomb.testkit;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A test server on 127.0.0.1. Either the test accepts and drives each connection itself ({@link
 * #accept}), or a script runs for each one ({@link #running}).
 */
public final class ScriptedServer implements Closeable {

    private static final int BACKLOG = 128;

    private final ServerSocket listening;
    private final AtomicInteger accepted = new AtomicInteger();
    private final List<Wire> open = new CopyOnWriteArrayList<>();

    private ScriptedServer(ServerSocket listening) {
        this.listening = listening;
    }

    /** Listens on a free port; connections wait for {@link #accept}. */
    public static ScriptedServer listening() {
        return listening(0);
    }

    /** Listens on the given port, or on a free one if it is 0. */
    public static ScriptedServer listening(int port) {
        try {
            ServerSocket socket = new ServerSocket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
            socket.setSoTimeout(Wire.TIMEOUT_MS);
            return new ScriptedServer(socket);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Runs the script on a new thread for each connection until the server is closed. */
    public static ScriptedServer running(Consumer<Wire> script) {
        return running(0, script);
    }

    private static ScriptedServer running(int port, Consumer<Wire> script) {
        ScriptedServer server = listening(port);
        Thread.ofVirtual().start(() -> server.serve(script));
        return server;
    }

    /** Sends this response to every request, with or without a body, until the client closes. */
    public static ScriptedServer answering(String response) {
        return answering(0, response);
    }

    /** Like {@link #answering(String)}, but on a given port, for restarting a closed server. */
    public static ScriptedServer answering(int port, String response) {
        return running(
                port,
                wire -> {
                    while (true) {
                        wire.readMessage();
                        wire.send(response);
                    }
                });
    }

    public int port() {
        return listening.getLocalPort();
    }

    /** Returns the number of connections accepted so far. */
    public int acceptedCount() {
        return accepted.get();
    }

    /** Waits for the next connection. */
    public Wire accept() {
        try {
            Socket socket = listening.accept();
            accepted.incrementAndGet();
            Wire wire = new Wire(socket);
            open.add(wire);
            if (listening.isClosed()) {
                // It was accepted while the other connections were being closed.
                wire.close();
            }
            return wire;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void serve(Consumer<Wire> script) {
        while (!listening.isClosed()) {
            Wire wire;
            try {
                wire = accept();
            } catch (UncheckedIOException closedOrQuiet) {
                continue;
            }
            Thread.ofVirtual().start(() -> play(script, wire));
        }
    }

    /** Runs a script. A looping script normally ends with an error when the client disconnects. */
    private void play(Consumer<Wire> script, Wire wire) {
        try (wire) {
            script.accept(wire);
        } catch (AssertionError | UncheckedIOException ended) {
            open.remove(wire);
        }
    }

    /** Stops listening and closes every connection. */
    @Override
    public void close() {
        try {
            listening.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        open.forEach(Wire::close);
    }
}
