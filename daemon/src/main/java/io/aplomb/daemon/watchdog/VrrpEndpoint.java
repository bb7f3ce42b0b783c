package io.aplomb.daemon.watchdog;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.cluster.watchdog.HostedService;
import io.aplomb.daemon.watchdog.proto.VrrpProto;
import io.aplomb.linux.Scheduling;
import io.aplomb.linux.SystemCallException;
import io.aplomb.vip.vrrp.router.State;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The socket on which the watchdog process receives the daemon's requests about VRRP. Until one
 * starts VRRP, it consists of a single waiting thread. Thread-safe.
 */
final class VrrpEndpoint implements HostedService {
    private static final long ACCEPT_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * The lowest real-time priority. A garbage collection waits for every running thread, so the
     * lease would be delayed by a thread that other processes keep from its processor.
     */
    private static final int REQUEST_PRIORITY = 1;

    private final ThreadGroup threads = new VrrpThreads();
    private final Set<SocketChannel> daemons = ConcurrentHashMap.newKeySet();
    private final HostedVrrp vrrp = new HostedVrrp(this::disconnectAll);
    private volatile @Nullable Listener listener;

    private record Listener(Path path, ServerSocketChannel channel, String build) {}

    /** The threads of VRRP. The failure of one does not end the process, which may hold a lease. */
    private static final class VrrpThreads extends ThreadGroup {
        VrrpThreads() {
            super("vrrp");
        }

        @Override
        public void uncaughtException(Thread thread, Throwable failure) {
            LoggerFactory.getLogger("aplomb.vrrp")
                    .error("thread {} has failed", thread.getName(), failure);
        }
    }

    @Override
    public State state() {
        return vrrp.state();
    }

    @Override
    public void open(Path directory, String build) throws IOException {
        Path path = VrrpConnection.socket(directory, (int) ProcessHandle.current().pid());
        ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        Files.deleteIfExists(path);
        channel.bind(UnixDomainSocketAddress.of(path));
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        Listener opened = new Listener(path, channel, build);
        listener = opened;
        start("vrrp-accept", () -> accept(opened));
    }

    private void start(String name, Runnable task) {
        Thread.ofPlatform().group(threads).daemon().name(name).start(task);
    }

    private void accept(Listener from) {
        while (from.channel().isOpen()) {
            try {
                SocketChannel daemon = from.channel().accept();
                daemons.add(daemon);
                start("vrrp-requests", () -> serve(daemon, from.build()));
            } catch (IOException failure) {
                LockSupport.parkNanos(ACCEPT_RETRY_NS);
            }
        }
    }

    private void serve(SocketChannel daemon, String build) {
        raisePriority();
        try (daemon) {
            InputStream in = new BufferedInputStream(Channels.newInputStream(daemon));
            for (VrrpProto.Request request = VrrpProto.Request.parseDelimitedFrom(in);
                    request != null;
                    request = VrrpProto.Request.parseDelimitedFrom(in)) {
                ActionOutcome outcome = execute(request);
                VrrpProto.Reply.newBuilder()
                        .setDone(outcome.done())
                        .setText(outcome.text())
                        .setRunning(vrrp.state() == State.RUNNING)
                        .setServing(vrrp.isServing())
                        .setBuild(build)
                        .build()
                        .writeDelimitedTo(Channels.newOutputStream(daemon));
            }
        } catch (IOException gone) {
            // The virtual IPs keep running without a daemon.
        } finally {
            daemons.remove(daemon);
        }
    }

    private static void raisePriority() {
        try {
            Scheduling.realTime(REQUEST_PRIORITY);
        } catch (SystemCallException denied) {
            // The lease has no real-time priority either, and the daemon logs that.
        }
    }

    private ActionOutcome execute(VrrpProto.Request request) throws IOException {
        return switch (request.getActionCase()) {
            case APPLY ->
                    vrrp.apply(
                            Path.of(request.getApply().getFile()),
                            request.getApply().getEnvironmentMap());
            case STOP -> {
                if (request.getStop().getRetire()) {
                    close();
                }
                vrrp.stop();
                yield new ActionOutcome(true, "");
            }
            case ACTION_NOT_SET -> new ActionOutcome(true, "");
        };
    }

    /** Closes the connections, which signals to the daemon that VRRP has failed. */
    private void disconnectAll() {
        for (SocketChannel daemon : daemons) {
            try {
                daemon.close();
            } catch (IOException ignored) {
                // The descriptor is released even if close(2) fails.
            }
        }
    }

    @Override
    public void close() throws IOException {
        Listener open = listener;
        if (open != null) {
            open.channel().close();
            Files.deleteIfExists(open.path());
        }
    }
}
