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
 * Server for the admin socket, used by the daemon and by every other process that speaks the same
 * protocol. Each connection runs on its own virtual thread.
 *
 * <p>Thread-safe.
 */
public final class AdminServer implements AutoCloseable {
    /** Maximum length of a unix socket path (unix(7): {@code sun_path}). */
    private static final int MAX_PATH_BYTES = 107;

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.admin");

    private static final int BACKLOG = 64;

    /**
     * Limit on concurrent connections; further clients wait. It is high because the agents of many
     * resources may call at once.
     */
    private static final int MAX_CALLERS = 256;

    private static final long ACCEPT_RETRY_NS = 100_000_000;

    /** The root user as a numeric ID, which also resolves on a machine without a user database. */
    private static final String ROOT = "0";

    private final Path path;
    private final ServerSocketChannel listener;
    private final AdminHandler handler;
    private final Operations operations;

    /**
     * Resolved at startup, because the process may later switch user and lose access to the socket
     * file.
     */
    private final Set<UserPrincipal> authorizedUsers;

    private final Semaphore permits = new Semaphore(MAX_CALLERS);
    private final ConcurrentHashMap<SocketChannel, Thread> callers = new ConcurrentHashMap<>();

    private AdminServer(
            Path path,
            ServerSocketChannel listener,
            AdminHandler handler,
            Operations operations,
            Set<UserPrincipal> authorizedUsers) {
        this.authorizedUsers = authorizedUsers;
        this.path = path;
        this.listener = listener;
        this.handler = handler;
        this.operations = operations;
    }

    /**
     * Binds the socket and starts accepting connections.
     *
     * @throws IOException if binding fails or another process is listening on the path; the message
     *     is suitable for the operator
     */
    public static AdminServer open(Path path, AdminHandler handler) throws IOException {
        return open(path, handler, new Operations());
    }

    /** Like {@link #open(Path, AdminHandler)}, for a process that has operations only. */
    public static AdminServer open(Path path, Operations operations) throws IOException {
        return open(
                path,
                caller -> {
                    caller.err().println("Error: this process accepts no command lines");
                    return 1;
                },
                operations);
    }

    /** Like {@link #open(Path, AdminHandler)}, for both command lines and operations. */
    public static AdminServer open(Path path, AdminHandler handler, Operations operations)
            throws IOException {
        if (path.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8).length
                > MAX_PATH_BYTES) {
            throw new IOException(
                    path + ": a socket path is limited to " + MAX_PATH_BYTES + " bytes");
        }
        if (Files.exists(path)) {
            removeStaleSocket(path);
        }
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        Set<UserPrincipal> authorizedUsers;
        try {
            listener.bind(UnixDomainSocketAddress.of(path), BACKLOG);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
            UserPrincipal root =
                    path.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(ROOT);
            authorizedUsers = new HashSet<>(List.of(Files.getOwner(path), root));
        } catch (IOException refused) {
            listener.close();
            throw new IOException(path + ": " + refused.getMessage(), refused);
        }
        AdminServer server = new AdminServer(path, listener, handler, operations, authorizedUsers);
        Thread.ofVirtual().name("admin").start(server::serve);
        return server;
    }

    /** Thrown when another process is already listening on the socket. */
    public static final class SocketInUseException extends IOException {
        private static final long serialVersionUID = 1;

        SocketInUseException(Path path) {
            super(path + ": another daemon runs on this state directory");
        }
    }

    /**
     * Deletes a socket left by a killed process, which is recognized by its refusing connections.
     */
    private static void removeStaleSocket(Path path) throws IOException {
        try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            throw new SocketInUseException(path);
        } catch (ConnectException stale) {
            Files.delete(path);
        }
    }

    private void serve() {
        while (listener.isOpen()) {
            try {
                permits.acquire();
                SocketChannel caller = listener.accept();
                Thread call =
                        Thread.ofVirtual()
                                .name("admin-call")
                                .unstarted(() -> handleConnection(caller));
                callers.put(caller, call);
                call.start();
            } catch (IOException failure) {
                permits.release();
                if (listener.isOpen()) {
                    LOG.warn("{}: {}", path, failure.getMessage());
                    LockSupport.parkNanos(ACCEPT_RETRY_NS); // possibly out of file descriptors
                }
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void handleConnection(SocketChannel caller) {
        try (caller) {
            if (isAuthorized(caller)) {
                new AdminCall(caller, handler, operations).run(listener::isOpen);
            } else {
                new Frame(Frame.Kind.ERR, "Error: permission denied\n".getBytes(UTF_8))
                        .write(java.nio.channels.Channels.newOutputStream(caller));
            }
        } catch (IOException gone) {
            LOG.debug("a client has disconnected: {}", gone.getMessage());
        } finally {
            callers.remove(caller);
            permits.release();
        }
    }

    private static final java.nio.charset.Charset UTF_8 = java.nio.charset.StandardCharsets.UTF_8;

    /**
     * Checks the peer's credentials, because not every system enforces the permissions of a socket
     * file.
     */
    private boolean isAuthorized(SocketChannel caller) throws IOException {
        UnixDomainPrincipal peer = caller.getOption(ExtendedSocketOptions.SO_PEERCRED);
        return authorizedUsers.contains(peer.user());
    }

    /** Stops accepting connections, interrupts the running commands and deletes the socket file. */
    @Override
    public void close() throws IOException {
        listener.close();
        callers.values().forEach(Thread::interrupt);
        Files.deleteIfExists(path);
    }
}
