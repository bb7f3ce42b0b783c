package io.aplomb.daemon.watchdog;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.cluster.watchdog.WatchdogProgram;
import io.aplomb.daemon.watchdog.proto.VrrpProto;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The daemon's connection to the {@link VrrpEndpoint} of one watchdog process, which listens on the
 * socket {@code vrrp.PID} in the state directory. Only one request may be in progress at a time.
 */
final class VrrpConnection implements Closeable {
    private static final String SOCKET_PREFIX = "vrrp.";

    /** The process has real-time priority, so only a hung one takes this long. */
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

    /** Longer than the time that the stop scripts of keepalived.conf may take. */
    private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(80);

    private final int pid;
    private final SocketChannel channel;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile CompletableFuture<VrrpProto.Reply> pending = new CompletableFuture<>();

    /**
     * The result of a request, and the state after it.
     *
     * @param serving whether stopping would interrupt traffic
     * @param thisBuild whether the process runs the same program as this daemon
     */
    record Reply(ActionOutcome outcome, boolean running, boolean serving, boolean thisBuild) {}

    private VrrpConnection(int pid, SocketChannel channel) {
        this.pid = pid;
        this.channel = channel;
    }

    static Path socket(Path state, int pid) {
        return state.resolve(SOCKET_PREFIX + pid);
    }

    /** Returns the PIDs of the sockets in a state directory, some of which may be stale. */
    static List<Integer> pids(Path state) throws IOException {
        try (Stream<Path> entries = Files.list(state)) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(name -> name.matches(Pattern.quote(SOCKET_PREFIX) + "\\d{1,9}"))
                    .map(name -> Integer.valueOf(name.substring(SOCKET_PREFIX.length())))
                    .toList();
        } catch (NoSuchFileException noDirectory) {
            return List.of();
        }
    }

    /**
     * Connects to a process. Returns empty if it does not listen, and deletes its socket if it has
     * exited.
     */
    static Optional<VrrpConnection> open(Path state, int pid) throws IOException {
        Path socket = socket(state, pid);
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            // A blocking call would wait forever once the backlog of a hung process is full.
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(socket));
            channel.configureBlocking(true);
        } catch (IOException refused) {
            channel.close();
            if (!(refused instanceof ConnectException) && Files.exists(socket)) {
                throw refused;
            }
            if (!isAlive(pid)) {
                Files.deleteIfExists(socket);
            }
            return Optional.empty();
        }
        VrrpConnection connection = new VrrpConnection(pid, channel);
        Thread.ofVirtual().name("vrrp-replies").start(connection::read);
        return Optional.of(connection);
    }

    static boolean isAlive(int pid) {
        return ProcessTable.status(pid).filter(ProcessStatus::isRunning).isPresent();
    }

    private void read() {
        try (channel) {
            InputStream in = new BufferedInputStream(Channels.newInputStream(channel));
            for (VrrpProto.Reply reply = VrrpProto.Reply.parseDelimitedFrom(in);
                    reply != null;
                    reply = VrrpProto.Reply.parseDelimitedFrom(in)) {
                pending.complete(reply);
            }
        } catch (IOException broken) {
            // A broken connection is handled like a closed one.
        } finally {
            pending.completeExceptionally(new EOFException());
            ended.complete(null);
        }
    }

    int pid() {
        return pid;
    }

    /** Returns a future that completes when the connection ends, for whatever reason. */
    CompletableFuture<Void> ended() {
        return ended.copy();
    }

    Reply query() throws IOException {
        return call(VrrpProto.Request.newBuilder(), QUERY_TIMEOUT);
    }

    Reply apply(Path file, Map<String, String> environment) throws IOException {
        var apply =
                VrrpProto.Request.Apply.newBuilder()
                        .setFile(file.toString())
                        .putAllEnvironment(environment);
        return call(VrrpProto.Request.newBuilder().setApply(apply), ACTION_TIMEOUT);
    }

    /**
     * Releases the addresses.
     *
     * @param retire whether the process also stops listening
     */
    void stop(boolean retire) throws IOException {
        var stop = VrrpProto.Request.Stop.newBuilder().setRetire(retire);
        call(VrrpProto.Request.newBuilder().setStop(stop), ACTION_TIMEOUT);
    }

    /** Sends a request. A failure closes the connection, so that a late reply is not mistaken. */
    private Reply call(VrrpProto.Request.Builder request, Duration timeout) throws IOException {
        CompletableFuture<VrrpProto.Reply> future = new CompletableFuture<>();
        pending = future;
        try {
            request.build().writeDelimitedTo(Channels.newOutputStream(channel));
            VrrpProto.Reply reply =
                    future.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).join();
            return new Reply(
                    new ActionOutcome(reply.getDone(), reply.getText()),
                    reply.getRunning(),
                    reply.getServing(),
                    WatchdogProgram.isThisBuild(reply.getBuild()));
        } catch (IOException | CompletionException failed) {
            close();
            throw new IOException("the watchdog process " + pid + " does not answer", failed);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
