package io.aplomb.cluster.store;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;

/**
 * TCP relay from one node to another on its own port. It can be broken silently, like a pulled
 * cable, or with a reset, like the socket of a dead process.
 */
final class Relay implements Closeable {
    private enum State {
        OPEN,
        /**
         * Nothing is forwarded. Pending data arrives once the relay reopens, as with TCP after a
         * cable is reconnected.
         */
        SILENT,
        /** New connections are accepted, and are neither answered nor closed later. */
        HALF_OPEN,
        /** Connections are reset. */
        DEAD
    }

    /** What Linux adds to the round-trip time to get its retransmission timeout. */
    private static final long MIN_RETRANSMISSION_NS = 200_000_000;

    private final Random random = new Random();
    private volatile long roundTripNs;
    private volatile double loss;
    private final ServerSocket serverSocket;
    private final IntSupplier target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile State state = State.OPEN; // written under the lock
    private volatile boolean hasHalfOpenConnection;

    /**
     * Starts a relay.
     *
     * @param target supplies the destination port for each connection, or 0 for none
     */
    Relay(IntSupplier target) throws IOException {
        this.target = target;
        this.serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    InetSocketAddress address() {
        return (InetSocketAddress) serverSocket.getLocalSocketAddress();
    }

    void open() {
        setState(State.OPEN);
    }

    void silence() {
        setState(State.SILENT);
    }

    /**
     * Delays all data by half a round trip. A lost segment, and all data behind it, is delayed by
     * TCP's retransmission timeout as well, which doubles with each further loss (RFC 6298).
     */
    void impair(Duration roundTrip, double loss) {
        this.roundTripNs = roundTrip.toNanos();
        this.loss = loss;
    }

    private long delayNs() {
        long delayNs = roundTripNs / 2;
        for (long timeoutNs = roundTripNs + MIN_RETRANSMISSION_NS;
                random.nextDouble() < loss;
                timeoutNs *= 2) {
            delayNs += timeoutNs;
        }
        return delayNs;
    }

    void kill() {
        setState(State.DEAD);
        sockets.forEach(Relay::reset);
    }

    /** Resets the connections, and treats new ones like a machine that then loses its power. */
    void halfOpen() {
        List<Socket> established = List.copyOf(sockets);
        setState(State.HALF_OPEN);
        established.forEach(Relay::reset);
    }

    boolean hasHalfOpenConnection() {
        return hasHalfOpenConnection;
    }

    private void setState(State next) {
        lock.lock();
        try {
            state = next;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Blocks while the relay is silent, and returns false if it is dead. */
    private boolean awaitOpen() throws InterruptedException {
        lock.lock();
        try {
            while (state == State.SILENT) {
                changed.await();
            }
            return state == State.OPEN;
        } finally {
            lock.unlock();
        }
    }

    private void accept() {
        while (!serverSocket.isClosed()) {
            try {
                Socket near = serverSocket.accept();
                sockets.add(near);
                Thread.ofVirtual().start(() -> connect(near));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void connect(Socket near) {
        if (state == State.HALF_OPEN) {
            hasHalfOpenConnection = true;
            return;
        }
        try {
            int port = awaitOpen() ? target.getAsInt() : 0;
            if (port == 0) {
                reset(near);
                return;
            }
            Socket far = new Socket(InetAddress.getLoopbackAddress(), port);
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            sockets.add(far);
            Thread.ofVirtual().start(() -> copy(near, far));
            copy(far, near);
        } catch (IOException | InterruptedException refused) {
            reset(near);
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[16_384];
        CompletableFuture<Void> delivered = CompletableFuture.completedFuture(null);
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int length = in.read(buffer);
                    length >= 0 && awaitOpen();
                    length = in.read(buffer)) {
                delivered = forward(Arrays.copyOf(buffer, length), out, delivered);
            }
        } catch (IOException | InterruptedException gone) {
            // the other direction is closed too
        } finally {
            reset(from);
            reset(to);
            sockets.remove(from);
            sockets.remove(to);
        }
    }

    /** Writes data after its delay, and after the data before it. */
    private CompletableFuture<Void> forward(
            byte[] data, OutputStream out, CompletableFuture<Void> previous) throws IOException {
        if (roundTripNs == 0 && previous.isDone()) {
            out.write(data);
            return previous;
        }
        return new CompletableFuture<Void>()
                .completeOnTimeout(null, delayNs(), TimeUnit.NANOSECONDS)
                .runAfterBoth(
                        previous,
                        () -> {
                            try {
                                out.write(data);
                            } catch (IOException closed) {
                                throw new UncheckedIOException(closed);
                            }
                        });
    }

    private static void reset(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
            socket.close();
        } catch (IOException alreadyClosed) {
            return;
        }
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
        kill();
    }
}
