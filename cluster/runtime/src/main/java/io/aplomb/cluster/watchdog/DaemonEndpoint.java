package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The watchdog's socket and its connection to the daemon. A daemon that attaches replaces the
 * previous one. While none is attached, reports go to the log file.
 *
 * <p>Other threads do all I/O, so a hung daemon or disk cannot block the watchdog. The methods are
 * for the main thread only.
 */
final class DaemonEndpoint {

    /** Limit on the reports that wait for the disk. Further ones are dropped. */
    private static final int LOG_CAPACITY = 10_000;

    private static final long FLUSH_TIMEOUT_MS = 500;
    private static final long ACCEPT_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Path socket;
    private final ServerSocketChannel listener;
    private final LeaseWatchdogLog log;
    private final Runnable wake;

    /** Bounded by the daemon, which replaces a watchdog that does not answer. */
    private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();

    private final ExecutorService logWriter =
            new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(LOG_CAPACITY),
                    Thread.ofPlatform().daemon().name("log").factory(),
                    new ThreadPoolExecutor.DiscardPolicy());

    private @Nullable MessageChannel daemon;

    /** A command, or the end of a connection if the command is null. */
    private record Arrival(MessageChannel from, WatchdogProto.@Nullable Command command) {}

    /**
     * Listens in a state directory.
     *
     * @param wake called on another thread when {@link #receive} has work
     */
    DaemonEndpoint(Path state, Runnable wake) throws IOException {
        this.socket = WatchdogConnection.socket(state, (int) ProcessHandle.current().pid());
        this.log = new LeaseWatchdogLog(state);
        this.wake = wake;
        this.listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        Files.deleteIfExists(socket);
        listener.bind(UnixDomainSocketAddress.of(socket));
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
        ProcessHardening.realTimeThreads("accept").newThread(this::accept).start();
    }

    private void accept() {
        while (listener.isOpen()) {
            try {
                MessageChannel channel = new MessageChannel(listener.accept());
                channel.start(
                        ProcessHardening.realTimeThreads("daemon"),
                        WatchdogProto.Command.parser(),
                        command -> add(new Arrival(channel, command)),
                        () -> add(new Arrival(channel, null)));
            } catch (IOException failure) {
                LockSupport.parkNanos(ACCEPT_RETRY_NS);
            }
        }
    }

    private void add(Arrival arrival) {
        arrivals.add(arrival);
        wake.run();
    }

    /**
     * Delivers the commands that have arrived, in order.
     *
     * @param onDetach runs when the daemon's connection has ended
     */
    void receive(Consumer<WatchdogCommand> receiver, Runnable onDetach) {
        for (Arrival next = arrivals.poll(); next != null; next = arrivals.poll()) {
            WatchdogProto.Command command = next.command();
            boolean attaches = command != null && command.hasAttach();
            if (daemon != null && (attaches || (command == null && next.from() == daemon))) {
                daemon.close();
                daemon = null;
                onDetach.run();
            }
            if (attaches) {
                daemon = next.from();
            }
            if (command != null && next.from() == daemon) {
                decode(command).ifPresent(receiver);
            }
        }
    }

    private Optional<WatchdogCommand> decode(WatchdogProto.Command command) {
        try {
            return Optional.of(WatchdogCommandCodec.fromProto(command));
        } catch (IllegalArgumentException malformed) {
            report(new WatchdogReport.Message("malformed command: " + malformed.getMessage()));
            return Optional.empty();
        }
    }

    boolean isAttached() {
        return daemon != null;
    }

    /** Sends a message if a daemon is attached. A status replaces one that is still queued. */
    void send(WatchdogMessage message) {
        if (daemon != null && message instanceof WatchdogMessage.Status) {
            daemon.sendLatest(WatchdogMessageCodec.toProto(message));
        } else if (daemon != null) {
            daemon.send(WatchdogMessageCodec.toProto(message));
        }
    }

    void report(WatchdogReport report) {
        if (daemon != null) {
            send(new WatchdogMessage.Report(report));
        } else {
            LeaseWatchdogLog.Entry entry =
                    new LeaseWatchdogLog.Entry(System.currentTimeMillis(), report);
            logWriter.execute(() -> log.add(entry));
        }
    }

    /** Closes the daemon's connection, after waiting briefly for the remaining messages. */
    void disconnect() throws InterruptedException {
        if (daemon != null) {
            daemon.flush(FLUSH_TIMEOUT_MS);
            daemon.close();
            daemon = null;
        }
    }

    /** Removes the socket, and waits briefly until the remaining messages are written. */
    void close() throws IOException, InterruptedException {
        listener.close();
        if (daemon != null) {
            daemon.flush(FLUSH_TIMEOUT_MS);
        }
        logWriter.shutdown();
        logWriter.awaitTermination(FLUSH_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        Files.deleteIfExists(socket);
    }
}
