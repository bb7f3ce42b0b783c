package io.aplomb.cluster.watchdog;

import io.aplomb.base.Check;
import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import io.aplomb.linux.Poller;
import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's handle of one watchdog process. The process listens on the socket {@code guard.PID}
 * in the state directory, so even one that hangs can be identified and killed.
 *
 * <p>Thread-safe, except for {@link #tryConnect}.
 */
final class WatchdogConnection {

    private static final Logger LOG = LoggerFactory.getLogger(WatchdogConnection.class);
    private static final String SOCKET_PREFIX = "guard.";
    private static final int SIGKILL = 9;

    /** A killed process takes longer to exit only if it is stuck in the kernel. */
    private static final long KILL_TIMEOUT_MS = 1_000;

    private final Path socket;
    private final ProcessDescriptor process;
    private final CompletableFuture<WatchdogMessage.Hello> hello = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile Consumer<WatchdogMessage> receiver = _ -> {};
    private volatile @Nullable MessageChannel channel;

    /**
     * Creates the handle of a running process.
     *
     * @throws SystemCallException if the process does not exist
     */
    WatchdogConnection(Path state, int pid) throws SystemCallException {
        this.socket = socket(state, pid);
        this.process = ProcessDescriptor.open(pid);
    }

    static Path socket(Path state, int pid) {
        return state.resolve(SOCKET_PREFIX + pid);
    }

    /** Connects to the running watchdogs of a state directory, and deletes stale sockets. */
    static List<WatchdogConnection> connectAll(Path state) throws IOException {
        List<WatchdogConnection> found = new ArrayList<>();
        try (DirectoryStream<Path> sockets = Files.newDirectoryStream(state, SOCKET_PREFIX + "*")) {
            for (Path socket : sockets) {
                String pid = socket.getFileName().toString().substring(SOCKET_PREFIX.length());
                if (pid.matches("\\d{1,9}")) {
                    connect(state, Integer.parseInt(pid)).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    private static Optional<WatchdogConnection> connect(Path state, int pid) throws IOException {
        SocketChannel connected;
        try {
            connected = SocketChannel.open(UnixDomainSocketAddress.of(socket(state, pid)));
        } catch (SocketException refused) {
            if (refused instanceof ConnectException || !Files.exists(socket(state, pid))) {
                Files.deleteIfExists(socket(state, pid));
                return Optional.empty();
            }
            throw refused;
        }
        try {
            WatchdogConnection connection = new WatchdogConnection(state, pid);
            connection.attach(connected);
            return Optional.of(connection);
        } catch (SystemCallException gone) {
            connected.close();
            throw new IOException(
                    "cannot attach to the lease watchdog " + pid + ": " + gone.getMessage(), gone);
        }
    }

    /** Connects to a process that is starting, and returns whether it is ready. */
    boolean tryConnect() {
        if (channel == null && Files.exists(socket)) {
            try {
                attach(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
            } catch (IOException notListening) {
                return false;
            }
        }
        return hello.isDone() && !ended.isDone();
    }

    private void attach(SocketChannel connected) {
        MessageChannel opened = new MessageChannel(connected);
        channel = opened;
        opened.start(
                Thread.ofPlatform().daemon().name("lease-watchdog-io").factory(),
                WatchdogProto.Message.parser(),
                this::receive,
                () -> ended.complete(null));
        send(new WatchdogCommand.Attach((int) ProcessHandle.current().pid()));
    }

    private void receive(WatchdogProto.Message encoded) {
        try {
            WatchdogMessage message = WatchdogMessageCodec.fromProto(encoded);
            if (message instanceof WatchdogMessage.Hello first) {
                hello.complete(first);
            } else {
                receiver.accept(message);
            }
        } catch (IllegalArgumentException unknown) {
            LOG.warn("ignoring a message from the lease watchdog: {}", unknown.getMessage());
        }
    }

    int pid() {
        return process.pid();
    }

    /** Returns the reply to the attach command, or empty if it does not arrive in time. */
    Optional<WatchdogMessage.Hello> awaitHello(long timeoutMs) {
        CompletableFuture.anyOf(hello, ended)
                .completeOnTimeout(true, timeoutMs, TimeUnit.MILLISECONDS)
                .join();
        return hello.isDone() ? Optional.of(hello.join()) : Optional.empty();
    }

    /** Sets the receiver of all further messages, which runs on the reading thread. */
    void onMessage(Consumer<WatchdogMessage> next) {
        receiver = next;
    }

    /** Returns a future that completes after the last message. */
    CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** Returns whether the process closes the connection within the timeout. */
    boolean awaitEnd(long timeoutMs) {
        ended().completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS).join();
        return ended.isDone();
    }

    void send(WatchdogCommand command) {
        Check.present(channel, "the connection").send(WatchdogCommandCodec.toProto(command));
    }

    /** Returns whether the process has been given all commands. */
    boolean isFlushed() {
        return Check.present(channel, "the connection").isFlushed();
    }

    /** Returns whether the process has sent messages that this daemon has not read yet. */
    boolean hasUnreadInput() {
        return Check.present(channel, "the connection").hasUnreadInput();
    }

    /** Returns whether the process exits within the timeout, which closes all its descriptors. */
    boolean awaitExit(long timeoutMs) {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        try (Poller poller = Poller.open()) {
            do {
                if (!poller.await(
                                List.of(process.fd()), Math.max(0, deadlineNs - System.nanoTime()))
                        .isEmpty()) {
                    return true;
                }
            } while (deadlineNs - System.nanoTime() > 0);
        } catch (SystemCallException refused) {
            LOG.error("cannot wait for the lease watchdog: {}", refused.getMessage());
        }
        return false;
    }

    /** Kills the process unless it has exited, reads its last messages and releases the handle. */
    void kill() {
        try {
            if (!awaitExit(0) && Processes.signal(pid(), SIGKILL) && !awaitExit(KILL_TIMEOUT_MS)) {
                LOG.error("the lease watchdog {} does not exit after SIGKILL", pid());
            }
            Files.deleteIfExists(socket);
        } catch (IOException refused) {
            LOG.error("cannot remove the lease watchdog {}: {}", pid(), refused.getMessage());
        }
        if (channel != null) {
            ended().completeOnTimeout(null, KILL_TIMEOUT_MS, TimeUnit.MILLISECONDS).join();
        }
        close();
    }

    /** Releases the handle, and leaves the process running. */
    void close() {
        MessageChannel open = channel;
        if (open != null) {
            open.close();
        }
        process.close();
    }
}
