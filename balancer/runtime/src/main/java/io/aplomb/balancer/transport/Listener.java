package io.aplomb.balancer.transport;

import io.netty.channel.ServerChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.ServerDomainSocketChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listening sockets of one {@code bind} line: one per event loop if the kernel can distribute
 * connections among them ({@code SO_REUSEPORT}), otherwise a single one.
 *
 * <p>A new listener does not accept; connections wait in the kernel until {@link #startAccepting}.
 * Several listeners can therefore be opened, and closed again if one fails, without serving any
 * client.
 *
 * <p>A listener survives reloads, which replace its admission while it accepts.
 */
public final class Listener {

    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    private final List<Acceptor> acceptors = new ArrayList<>();
    private final List<Loop> loops;
    private final int backlog;
    private volatile Admission admission;
    private @Nullable UnixSocketFile file;

    /** Whether pausing releases the port. False if another process shares the sockets. */
    private volatile boolean ownsPort;

    Listener(Admission admission, List<Loop> loops, int backlog) {
        this.backlog = backlog;
        this.admission = admission;
        this.loops = loops;
    }

    List<Loop> loops() {
        return loops;
    }

    /**
     * Returns the loops with these thread numbers. Numbers above {@code nbthread} wrap around, as
     * in HAProxy.
     */
    List<Loop> loops(Set<Integer> threads) {
        return threads.stream()
                .map(thread -> loops.get((thread - 1) % loops.size()))
                .distinct()
                .toList();
    }

    Admission admission() {
        return admission;
    }

    void add(Acceptor acceptor) {
        acceptors.add(acceptor);
    }

    /**
     * Returns the sockets to hand to a successor process. For a unix path, that is only the first,
     * which owns the file.
     */
    List<ServerChannel> handOver() {
        ownsPort = false;
        if (file != null) {
            file.disown();
        }
        return acceptors.stream()
                .limit(
                        acceptors.getFirst().channel() instanceof ServerDomainSocketChannel
                                ? 1
                                : acceptors.size())
                .map(Acceptor::channel)
                .toList();
    }

    void ownPort() {
        ownsPort = true;
    }

    void file(UnixSocketFile socketFile) {
        file = socketFile;
    }

    /**
     * Moves a unix socket to its final path, replacing any previous socket. Does nothing for other
     * sockets.
     *
     * @throws IOException if that fails; the previous socket then keeps the path
     */
    public void publish() throws IOException {
        if (file != null) {
            file.publish();
        }
    }

    /** Closes the listener and undoes {@link #publish}. */
    public void rollBack() {
        if (file != null) {
            file.rollBack();
        }
        close();
    }

    /** Makes {@link #publish} final. */
    public void commit() {
        if (file != null) {
            file.commit();
        }
    }

    /** Starts accepting connections. */
    public void startAccepting() {
        acceptors.forEach(Acceptor::unpause);
    }

    /** Directs new connections to another admission. */
    public void reassign(Admission newAdmission) {
        admission = newAdmission;
    }

    /** Returns whether all sockets are open. Callable from any thread. */
    public boolean isBound() {
        // Netty never reports a unix socket as active unless it bound it itself.
        return acceptors.stream().allMatch(acceptor -> acceptor.channel().isOpen());
    }

    /** Returns the bound address, including the port that the kernel chose for port 0. */
    public SocketAddress localAddress() {
        return file == null
                ? acceptors.getFirst().channel().localAddress()
                : new DomainSocketAddress(file.path());
    }

    /** Retries the admission after it had no free slot. Callable from any thread. */
    public void resume() {
        for (Acceptor acceptor : acceptors) {
            acceptor.resume();
        }
    }

    /**
     * Stops accepting and keeps the sockets ({@code disable frontend}). An unshared TCP port then
     * refuses clients, so that they try elsewhere. Must not be called on an event loop.
     */
    public synchronized void pause() {
        for (Acceptor acceptor : acceptors) {
            acceptor.pause();
            try {
                if (ownsPort) {
                    acceptor.stopListening();
                }
            } catch (IOException refused) {
                LOG.warn(
                        "{} still listens: {}",
                        Addresses.text(localAddress()),
                        refused.getMessage());
            }
        }
    }

    /**
     * Ends a {@link #pause()}.
     *
     * @return false if another program has taken the port in the meantime
     */
    public synchronized boolean unpause() {
        try {
            for (Acceptor acceptor : acceptors) {
                acceptor.listen(backlog);
                acceptor.unpause();
            }
            return true;
        } catch (IOException taken) {
            LOG.warn("cannot listen on {}: {}", Addresses.text(localAddress()), taken.getMessage());
            return false;
        }
    }

    /** Stops listening. Accepted connections continue. Must not be called on an event loop. */
    public void close() {
        acceptors.forEach(Acceptor::close);
        if (file != null) {
            file.remove();
        }
    }
}
