package io.aplomb.host.rpc;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import jdk.net.ExtendedSocketOptions;
import jdk.net.UnixDomainPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's end of the socket, and that of every process that answers in the same way. Each
 * connection has a virtual thread.
 */
public final class AdminServer implements AutoCloseable {
    /** A unix socket's path cannot be longer (unix(7): {@code sun_path}). */
    private static final int MAX_PATH_BYTES = 107;

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.admin");

    private static final int BACKLOG = 64;

    /** More at once wait: agents of many resources may ask at the same time. */
    private static final int MAX_CALLERS = 256;

    private static final long PAUSE_NS = 100_000_000;

    /** By number: a machine without a list of users has it, too. */
    private static final String ROOT = "0";

    private final Path path;
    private final ServerSocketChannel listener;
    private final AdminHandler handler;

    /** Known from the start: later the process may be another user, and not see the socket. */
    private final Set<UserPrincipal> mayAsk;

    private final Semaphore places = new Semaphore(MAX_CALLERS);
    private final ConcurrentHashMap<SocketChannel, Thread> callers = new ConcurrentHashMap<>();

    private AdminServer(
            Path path,
            ServerSocketChannel listener,
            AdminHandler handler,
            Set<UserPrincipal> mayAsk) {
        this.mayAsk = mayAsk;
        this.path = path;
        this.listener = listener;
        this.handler = handler;
    }

    /**
     * Opens the socket and answers from now on.
     *
     * @throws IOException when that is refused, or another process answers there; the message is
     *     for a person
     */
    public static AdminServer open(Path path, AdminHandler handler) throws IOException {
        if (path.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8).length
                > MAX_PATH_BYTES) {
            throw new IOException(
                    path + ": the path of a socket has at most " + MAX_PATH_BYTES + " octets");
        }
        if (Files.exists(path)) {
            removeLeftover(path);
        }
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        Set<UserPrincipal> mayAsk;
        try {
            listener.bind(UnixDomainSocketAddress.of(path), BACKLOG);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
            UserPrincipal root =
                    path.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(ROOT);
            mayAsk = new HashSet<>(List.of(Files.getOwner(path), root));
        } catch (IOException refused) {
            listener.close();
            throw new IOException(path + ": " + refused.getMessage(), refused);
        }
        AdminServer server = new AdminServer(path, listener, handler, mayAsk);
        Thread.ofVirtual().name("admin").start(server::serve);
        return server;
    }

    /** Another process answers there. */
    public static final class AnsweredException extends IOException {
        private static final long serialVersionUID = 1;

        AnsweredException(Path path) {
            super(path + ": another daemon runs on this state directory");
        }
    }

    /** A socket that a killed process left refuses connections. */
    private static void removeLeftover(Path path) throws IOException {
        try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            throw new AnsweredException(path);
        } catch (ConnectException nobody) {
            Files.delete(path);
        }
    }

    private void serve() {
        while (listener.isOpen()) {
            try {
                places.acquire();
                SocketChannel caller = listener.accept();
                Thread call = Thread.ofVirtual().name("admin-call").unstarted(() -> answer(caller));
                callers.put(caller, call);
                call.start();
            } catch (IOException failure) {
                places.release();
                if (listener.isOpen()) {
                    LOG.warn("{}: {}", path, failure.getMessage());
                    LockSupport.parkNanos(PAUSE_NS); // no descriptor left, perhaps
                }
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void answer(SocketChannel caller) {
        try (caller) {
            if (mayAsk(caller)) {
                new AdminCall(caller, handler).run();
            } else {
                new Frame(Frame.Kind.ERR, "Error: permission denied\n".getBytes(UTF_8))
                        .write(java.nio.channels.Channels.newOutputStream(caller));
            }
        } catch (IOException gone) {
            LOG.debug("a caller is gone: {}", gone.getMessage());
        } finally {
            callers.remove(caller);
            places.release();
        }
    }

    private static final java.nio.charset.Charset UTF_8 = java.nio.charset.StandardCharsets.UTF_8;

    /** The permissions of a socket do not count on every system: who calls is looked at, too. */
    private boolean mayAsk(SocketChannel caller) throws IOException {
        UnixDomainPrincipal peer = caller.getOption(ExtendedSocketOptions.SO_PEERCRED);
        return mayAsk.contains(peer.user());
    }

    /** Takes nothing more, and lets go of who is there. */
    @Override
    public void close() throws IOException {
        listener.close();
        callers.values().forEach(Thread::interrupt);
        boolean _ = Files.deleteIfExists(path);
    }
}
