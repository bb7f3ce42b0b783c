package io.aplomb.cluster.join;

import io.aplomb.cluster.join.HostAuthException.Reason;
import io.aplomb.cluster.join.HostHello.Verdict;
import io.aplomb.cluster.pki.ClusterTls;
import io.aplomb.cluster.pki.HostKeyManager;
import io.aplomb.cluster.pki.NodeSubject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLSocket;

/**
 * Client for another machine's {@link HostServer}. {@code pcs host auth} authenticates once with a
 * token; later connections rely on the stored certificate fingerprints.
 *
 * <p>Thread-safe. Calls block.
 */
public final class HostClient {

    /** The default port, the same as that of pcsd. */
    public static final int PORT = 2224;

    private static final int CONNECT_MS = 5_000;
    private static final int HANDSHAKE_TIMEOUT_MS = 15_000;
    private static final Duration IDLE = Duration.ofMinutes(2);

    private final String self;
    private final HostKeyManager identity;
    private final KnownHosts hosts;

    /**
     * Creates a client.
     *
     * @param self this machine's name
     * @param state this machine's state directory
     */
    public HostClient(String self, Path state) throws IOException {
        this.self = self;
        this.identity = new HostKeyManager(state);
        this.hosts = new KnownHosts(state);
    }

    /**
     * Connects to a known host.
     *
     * @throws HostAuthException with UNKNOWN if either machine does not know the other, or
     *     OTHER_MACHINE if the peer presents a different certificate
     */
    public HostChannel connect(String host, InetSocketAddress at) throws IOException {
        Optional<String> known = hosts.fingerprint(host);
        if (known.isEmpty()) {
            throw unknown(host);
        }
        return open(
                at,
                channel -> {
                    if (!known.get().equals(HostTls.fingerprint(channel.socket()))) {
                        throw new HostAuthException(
                                Reason.OTHER_MACHINE,
                                host
                                        + " presents a different certificate than before. If it is"
                                        + " a node that was reinstalled or wiped, run there:"
                                        + " aplomb cluster join MEMBER --enable."
                                        + " Otherwise run pcs host deauth "
                                        + host
                                        + ", then pcs host auth "
                                        + host);
                    }
                    channel.identifyPeer(sendHello(channel, self, host, Optional.empty()));
                });
    }

    /**
     * Authenticates this machine and another to each other with a shared token. A known host may be
     * authenticated again.
     *
     * @throws HostAuthException with WRONG_TOKEN or TOO_MANY_ATTEMPTS
     */
    public HostChannel authenticate(String host, InetSocketAddress at, String token)
            throws IOException {
        if (token.isEmpty()) {
            throw refusal(Reason.WRONG_TOKEN, host);
        }
        return open(
                at,
                channel -> {
                    sendHello(channel, self, host, Optional.of(JoinToken.name(token)));
                    channel.identifyPeer(prove(channel, host, token));
                    hosts.add(host, HostTls.fingerprint(channel.socket()));
                });
    }

    /**
     * Connects to a machine of another site.
     *
     * @throws HostAuthException if its certificate has another fingerprint, or it does not know
     *     this machine
     */
    public HostChannel connectForeign(String host, InetSocketAddress at, String fingerprint)
            throws IOException {
        return open(
                at,
                channel -> {
                    if (!fingerprint.equals(channel.fingerprint())) {
                        throw new HostAuthException(
                                Reason.OTHER_MACHINE,
                                host + " presents a different certificate than before");
                    }
                    channel.identifyPeer(sendHello(channel, self, host, Optional.empty()));
                });
    }

    /**
     * Like {@link #authenticate}, for a machine of another site. Neither becomes a known host of
     * the other.
     */
    public HostChannel authenticateForeign(String host, InetSocketAddress at, String token)
            throws IOException {
        if (token.isEmpty()) {
            throw refusal(Reason.WRONG_TOKEN, host);
        }
        return open(
                at,
                channel -> {
                    sendHello(
                            channel,
                            ForeignMachines.HOST,
                            host,
                            Optional.of(JoinToken.name(token)));
                    channel.identifyPeer(prove(channel, host, token));
                });
    }

    /**
     * Asks a member to admit this machine to its cluster, and then serves the member's requests.
     *
     * @param member an authenticated channel to the member
     * @param handler handles the member's requests
     * @return {@link HostReply.Refused} with the reason, or {@link HostReply.Done} once the member
     *     has no more requests
     */
    public HostReply join(HostChannel member, HostRequest.Join request, HostRequestHandler handler)
            throws IOException {
        HostReply reply = member.call(request, IDLE);
        if (reply instanceof HostReply.Done) {
            // The user may have given an address, and requests are authorized by member name.
            if (NodeSubject.isName(member.host())) {
                hosts.add(member.host(), HostTls.fingerprint(member.socket()));
            }
            member.serve(handler, IDLE);
        }
        return reply;
    }

    /** Handshake to perform on a new connection. */
    private interface Handshake {
        void run(HostChannel channel) throws IOException, GeneralSecurityException;
    }

    private HostChannel open(InetSocketAddress at, Handshake handshake) throws IOException {
        SSLSocket socket = connected(at);
        try {
            socket.startHandshake();
            HostChannel channel = new HostChannel(socket);
            handshake.run(channel);
            return channel;
        } catch (IOException failure) {
            socket.close();
            throw failure;
        } catch (GeneralSecurityException failure) {
            socket.close();
            throw new IOException(failure);
        }
    }

    private SSLSocket connected(InetSocketAddress at) throws IOException {
        try {
            SSLSocket socket =
                    (SSLSocket) HostTls.context(identity).getSocketFactory().createSocket();
            socket.setSSLParameters(ClusterTls.bulkParameters(socket.getSSLParameters()));
            socket.connect(at, CONNECT_MS);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
            return socket;
        } catch (GeneralSecurityException noTls) {
            throw new IOException(noTls);
        }
    }

    /** Sends this machine's name and returns the peer's name. */
    private static String sendHello(
            HostChannel channel, String name, String host, Optional<String> token)
            throws IOException {
        channel.send(new HostHello(name, token).encoded());
        Verdict verdict = Verdict.decoded(channel.receive(HostChannel.PROOF_BYTES));
        if (verdict.refusal().isPresent()) {
            throw refusal(verdict.refusal().get(), host);
        }
        return verdict.host();
    }

    private static String prove(HostChannel channel, String host, String token)
            throws IOException, GeneralSecurityException {
        TokenProof proof =
                new TokenProof(TokenProof.Role.CLIENT, token, HostTls.exported(channel.socket()));
        channel.send(proof.first());
        channel.send(proof.second(channel.receive(HostChannel.PROOF_BYTES)));
        SecretKeySpec key = proof.key(channel.receive(HostChannel.PROOF_BYTES));
        channel.send(proof.confirmation(key));
        Verdict verdict = Verdict.decoded(channel.receive(HostChannel.PROOF_BYTES));
        if (verdict.refusal().isPresent()) {
            throw refusal(verdict.refusal().get(), host);
        }
        if (!proof.isConfirmed(key, verdict.confirmation())) {
            throw refusal(Reason.WRONG_TOKEN, host);
        }
        return verdict.host();
    }

    private static HostAuthException unknown(String host) {
        return new HostAuthException(
                Reason.UNKNOWN,
                "this machine and "
                        + host
                        + " are not authenticated to each other; run pcs host auth "
                        + host);
    }

    private static HostAuthException refusal(Reason reason, String host) {
        return switch (reason) {
            case UNKNOWN -> unknown(host);
            case WRONG_TOKEN ->
                    new HostAuthException(
                            reason,
                            "the token was rejected by "
                                    + host
                                    + ": it is wrong, already used or expired; create one on that host with"
                                    + " aplomb cluster token");
            case TOO_MANY_ATTEMPTS ->
                    new HostAuthException(
                            reason, host + ": too many failed attempts; wait a minute");
            case OTHER_MACHINE, PROTOCOL ->
                    new HostAuthException(reason, host + " does not use Aplomb's protocol");
        };
    }
}
