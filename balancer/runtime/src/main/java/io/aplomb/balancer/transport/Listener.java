package io.aplomb.balancer.transport;

import io.netty.channel.Channel;
import io.netty.channel.ServerChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One {@code bind} line that is listened on, by one socket per event loop where the kernel can
 * spread connections over them ({@code SO_REUSEPORT}), else by one.
 *
 * <p>It is opened without accepting: connections wait in the kernel until {@link #begin}. So
 * several can be opened, and closed again when one of them fails, without anybody being served.
 *
 * <p>Outlives reloads: the admission can be replaced while it accepts.
 */
public final class Listener {

    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    private final List<Acceptor> acceptors = new ArrayList<>();
    private final List<Loop> loops;
    private final int backlog;
    private volatile Admission admission;
    private @Nullable UnixSocketFile file;

    /** Whether a pause gives the port up: not where another process has the same sockets. */
    private volatile boolean ownsPort;

    Listener(Admission admission, List<Loop> loops, int backlog) {
        this.backlog = backlog;
        this.admission = admission;
        this.loops = loops;
    }

    List<Loop> loops() {
        return loops;
    }

    /** The loops of these numbers; those beyond {@code nbthread} wrap around, as in HAProxy. */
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

    /** Its sockets for a process that takes over: of a path only the first, which has the file. */
    List<ServerChannel> passOn() {
        ownsPort = false;
        if (file != null) {
            file.leaveBehind();
        }
        return acceptors.stream()
                .limit(file == null ? acceptors.size() : 1)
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
     * Takes the path of a unix socket over from whoever had it; nothing to do for others.
     *
     * @throws IOException when that is refused; the former socket keeps it
     */
    public void publish() throws IOException {
        if (file != null) {
            file.publish();
        }
    }

    /** Closes it and gives the path back that {@link #publish} took. */
    public void giveUp() {
        if (file != null) {
            file.takeBack();
        }
        close();
    }

    /** Accepts from now on. */
    public void begin() {
        if (file != null) {
            file.settle();
        }
        acceptors.forEach(Acceptor::unpause);
    }

    /**
     * Connections accepted from now on go there, and there are some even after a {@link #pause}.
     */
    public void reassign(Admission newAdmission) {
        admission = newAdmission;
        var _ = unpause();
    }

    /** Whether all its sockets are open. From any thread. */
    public boolean isBound() {
        // Netty never calls a unix socket active that it has not bound itself.
        return acceptors.stream().allMatch(acceptor -> acceptor.channel().isOpen());
    }

    /** Where it really listens: with the port the kernel chose when 0 was asked for. */
    public SocketAddress localAddress() {
        return file == null
                ? acceptors.getFirst().channel().localAddress()
                : new DomainSocketAddress(file.path());
    }

    /** Asks the admission again, after it said to wait. From any thread. */
    public void resume() {
        for (Acceptor acceptor : acceptors) {
            acceptor.resume();
        }
    }

    /**
     * Stops accepting and keeps the sockets ({@code disable frontend}). A TCP port of its own then
     * refuses clients, so that they go elsewhere. From any thread but a loop's.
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
     * @return false when another program has taken the port meanwhile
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

    /** Stops listening. Connections already accepted stay. From any thread but a loop's. */
    public void close() {
        for (Acceptor acceptor : acceptors) {
            ((Channel) acceptor.channel()).close().syncUninterruptibly();
        }
        if (file != null) {
            file.remove();
        }
    }
}
