package io.aplomb.cluster.join;

import io.aplomb.cluster.join.HostAuthException.Reason;
import io.aplomb.cluster.join.HostHello.Verdict;
import io.aplomb.cluster.pki.ClusterTls;
import io.aplomb.cluster.pki.HostKeyManager;
import io.aplomb.cluster.pki.NodeSubject;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Server for machines that want to configure this one as a node or to join its cluster. It serves
 * only clients that have a known certificate or prove possession of a token. Each connection runs
 * on its own virtual thread.
 *
 * <p>Thread-safe.
 */
public final class HostServer implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(HostServer.class);

    /** Limit on the connections that have authenticated, and on those that have not yet. */
    private static final int MAX_CONNECTIONS = 64;

    /** More than the machines of another site and their addresses. */
    private static final int MAX_UNKNOWN_ADDRESSES = 256;

    private static final int BACKLOG = 64;

    /** Deadline from accept to completed authentication, regardless of the peer's activity. */
    private static final long HANDSHAKE_TIMEOUT_S = 15;

    private static final long ACCEPT_RETRY_NS = 100_000_000;

    private static final Duration IDLE = Duration.ofMinutes(2);

    private final String self;
    private final KnownHosts hosts;
    private final JoinTokens tokens;
    private final HostRequestHandler handler;
    private final SSLSocketFactory tls;
    private final ServerSocket listening;
    private final AttemptLimit limit = new AttemptLimit();
    private final ConnectionLimit<Socket> unauthenticated = new ConnectionLimit<>(MAX_CONNECTIONS);
    private final ConnectionLimit<Socket> authenticated = new ConnectionLimit<>(MAX_CONNECTIONS);

    /** The addresses for which an unknown certificate has been logged. Guarded by this. */
    private final SequencedSet<String> unknownAddresses = new LinkedHashSet<>();

    /**
     * The underlying TCP sockets. A thread blocked in TLS cannot prevent another from closing
     * these.
     */
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    private final ScheduledExecutorService deadlines =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("enrol-deadlines").factory());

    private HostServer(
            String self,
            Path state,
            JoinTokens tokens,
            HostRequestHandler handler,
            SSLSocketFactory tls)
            throws IOException {
        this.self = self;
        this.hosts = new KnownHosts(state);
        this.tokens = tokens;
        this.handler = handler;
        this.tls = tls;
        this.listening = new ServerSocket();
    }

    /**
     * Starts a server.
     *
     * @param self this machine's name
     * @param at the listen address; port 0 selects a free port
     * @throws IOException if the address cannot be bound or the state directory is unusable
     */
    public static HostServer start(
            String self,
            Path state,
            InetSocketAddress at,
            JoinTokens tokens,
            HostRequestHandler handler)
            throws IOException {
        try {
            HostServer server =
                    new HostServer(
                            self,
                            state,
                            tokens,
                            handler,
                            HostTls.context(new HostKeyManager(state)).getSocketFactory());
            server.listening.setReuseAddress(true);
            server.listening.bind(at, BACKLOG);
            Thread.ofVirtual().name("enrol").start(server::accept);
            return server;
        } catch (GeneralSecurityException noTls) {
            throw new IOException(noTls);
        }
    }

    /** Returns the listen address. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listening.getLocalSocketAddress();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket socket = listening.accept();
                unauthenticated
                        .admit(socket, socket.getInetAddress().getHostAddress())
                        .ifPresent(HostServer::closeQuietly);
                Thread.ofVirtual().start(() -> handleConnection(socket));
            } catch (SocketException closed) {
                LOG.debug("no longer accepting connections: {}", closed.getMessage());
            } catch (IOException failed) {
                LOG.warn("a connection could not be accepted: {}", failed.getMessage());
                LockSupport.parkNanos(ACCEPT_RETRY_NS); // possibly out of file descriptors
            }
        }
    }

    private void handleConnection(Socket socket) {
        open.add(socket);
        ScheduledFuture<?> deadline =
                deadlines.schedule(
                        () -> closeQuietly(socket), HANDSHAKE_TIMEOUT_S, TimeUnit.SECONDS);
        try (SSLSocket secured = (SSLSocket) tls.createSocket(socket, null, true)) {
            socket.setTcpNoDelay(true);
            secured.setSSLParameters(ClusterTls.bulkParameters(secured.getSSLParameters()));
            secured.startHandshake();
            HostChannel channel = new HostChannel(secured);
            HostHello hello = HostHello.decoded(channel.receive(HostChannel.PROOF_BYTES));
            if (authenticate(channel, hello)) {
                deadline.cancel(false);
                String fingerprint = HostTls.fingerprint(secured);
                unauthenticated.remove(socket);
                authenticated.admit(socket, fingerprint).ifPresent(HostServer::closeQuietly);
                channel.serve(
                        new AuthorizingHandler(
                                handler, hosts, fingerprint, hello.token().isPresent()),
                        IDLE);
            }
        } catch (IOException | GeneralSecurityException | RuntimeException failure) {
            LOG.info(
                    "connection from {} has ended: {}",
                    socket.getRemoteSocketAddress(),
                    failure.getMessage());
        } finally {
            deadline.cancel(false);
            closeQuietly(socket);
            open.remove(socket);
            unauthenticated.remove(socket);
            authenticated.remove(socket);
        }
    }

    private boolean authenticate(HostChannel channel, HostHello hello)
            throws IOException, GeneralSecurityException {
        if (!NodeSubject.isName(hello.host())) {
            throw new HostAuthException(Reason.PROTOCOL, "the peer sent an invalid host name");
        }
        Optional<Reason> refusal =
                hello.token().isPresent()
                        ? authenticateByToken(channel, hello.host(), hello.token().get())
                        : authenticateByCertificate(channel);
        refusal.ifPresent(reason -> logRefusal(hello.host(), remote(channel), reason));
        channel.identifyPeer(hello.host());
        return refusal.isEmpty();
    }

    /**
     * Logs an unknown certificate only once for an address. A node that has just started does not
     * know the machines of its other site until it has the cluster's state, and they keep retrying.
     */
    private void logRefusal(String host, String address, Reason reason) {
        if (reason != Reason.UNKNOWN || isNewlyUnknown(address)) {
            LOG.warn("{} ({}): {}", host, address, reason);
        } else {
            LOG.debug("{} ({}): {}", host, address, reason);
        }
    }

    private synchronized boolean isNewlyUnknown(String address) {
        boolean added = unknownAddresses.add(address);
        if (unknownAddresses.size() > MAX_UNKNOWN_ADDRESSES) {
            unknownAddresses.removeFirst();
        }
        return added;
    }

    private Optional<Reason> authenticateByCertificate(HostChannel channel) throws IOException {
        String fingerprint = HostTls.fingerprint(channel.socket());
        boolean known = !hosts.names(fingerprint).isEmpty() || handler.foreign().knows(fingerprint);
        return sendVerdict(channel, known ? Optional.empty() : Optional.of(Reason.UNKNOWN));
    }

    private Optional<Reason> authenticateByToken(HostChannel channel, String host, String tokenName)
            throws IOException, GeneralSecurityException {
        // Count the attempt as failed up front, so that concurrent attempts cannot bypass the
        // limit.
        if (!attempt(remote(channel))) {
            return sendVerdict(channel, Optional.of(Reason.TOO_MANY_ATTEMPTS));
        }
        Optional<String> token = tokens.accepted(tokenName);
        if (token.isEmpty()) {
            return sendVerdict(channel, Optional.of(Reason.WRONG_TOKEN));
        }
        sendVerdict(channel, Optional.empty());
        TokenProof proof =
                new TokenProof(
                        TokenProof.Role.SERVER, token.get(), HostTls.exported(channel.socket()));
        byte[] first = channel.receive(HostChannel.PROOF_BYTES);
        channel.send(proof.first());
        byte[] second = proof.second(first);
        byte[] theirs = channel.receive(HostChannel.PROOF_BYTES);
        channel.send(second);
        SecretKeySpec key = proof.key(theirs);
        if (!proof.isConfirmed(key, channel.receive(HostChannel.PROOF_BYTES))) {
            return sendVerdict(channel, Optional.of(Reason.WRONG_TOKEN));
        }
        if (!claim(token.get(), tokenName)) {
            return sendVerdict(channel, Optional.of(Reason.WRONG_TOKEN));
        }
        if (!host.equals(ForeignMachines.HOST)) {
            hosts.add(host, HostTls.fingerprint(channel.socket()));
        }
        succeeded(remote(channel));
        channel.send(new Verdict(Optional.empty(), self, proof.confirmation(key)).encoded());
        LOG.info("{} ({}) is now authenticated", host, remote(channel));
        return Optional.empty();
    }

    /**
     * Consumes a token. If two machines prove the same one-time token concurrently, only one
     * succeeds.
     */
    private synchronized boolean claim(String token, String name) throws IOException {
        if (!tokens.accepted(name).equals(Optional.of(token))) {
            return false;
        }
        tokens.markUsed(token);
        return true;
    }

    private synchronized boolean attempt(String address) {
        long now = System.nanoTime();
        if (!limit.allows(address, now)) {
            return false;
        }
        limit.failed(address, now);
        return true;
    }

    private synchronized void succeeded(String address) {
        limit.removeLastFailure(address);
    }

    private Optional<Reason> sendVerdict(HostChannel channel, Optional<Reason> refusal)
            throws IOException {
        channel.send(new Verdict(refusal, self, new byte[0]).encoded());
        return refusal;
    }

    private static String remote(HostChannel channel) {
        return channel.socket().getInetAddress().getHostAddress();
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException gone) {
            LOG.debug("a connection was already closed: {}", gone.getMessage());
        }
    }

    /** Stops the server and closes the connections of requests in progress. */
    @Override
    public void close() throws IOException {
        listening.close();
        open.forEach(HostServer::closeQuietly);
        deadlines.shutdownNow();
    }
}
