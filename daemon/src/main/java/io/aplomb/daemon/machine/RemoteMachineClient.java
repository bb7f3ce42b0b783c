package io.aplomb.daemon.machine;

import io.aplomb.cluster.cli.StartingDaemon;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.join.HostAuthException;
import io.aplomb.cluster.join.HostChannel;
import io.aplomb.cluster.join.HostClient;
import io.aplomb.cluster.join.HostReply;
import io.aplomb.cluster.join.HostRequest;
import io.aplomb.cluster.join.JoinTokens;
import io.aplomb.cluster.join.KnownHosts;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Caller;
import io.aplomb.linux.SystemError;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Client for other machines: maintains the known hosts, authenticates new ones and sends requests.
 * Its calls block, and report a refusal or an unreachable machine as a {@link CommandFailure}.
 */
public final class RemoteMachineClient {
    /** Request timeout. It allows a stopping node to move its resources first. */
    public static final Duration TIMEOUT = Duration.ofSeconds(100);

    private static final String STANDARD_INPUT = "-";

    private final HostClient client;
    private final JoinTokens tokens;
    private final KnownHosts known;

    /** The known hosts for which a token has since proved another certificate. */
    private final Set<String> successors = ConcurrentHashMap.newKeySet();

    public RemoteMachineClient(String self, Path state, JoinTokens tokens) throws IOException {
        this.client = new HostClient(self, state);
        this.tokens = tokens;
        this.known = new KnownHosts(state);
    }

    /**
     * Authenticates a host, unless it is already known and no token is given.
     *
     * @param explicitToken a token, or {@code -} for standard input; if none is given or
     *     configured, the user is prompted
     */
    public void authenticate(
            String host, List<String> addresses, Optional<String> explicitToken, ToolCall call)
            throws CommandFailure {
        try {
            Optional<String> former = known.fingerprint(host);
            if (explicitToken.isEmpty() && former.isPresent()) {
                return;
            }
            authenticated(host, addresses, explicitToken, call).close();
            if (former.isPresent() && !former.equals(known.fingerprint(host))) {
                successors.add(host);
            }
        } catch (IOException failed) {
            throw failure(host, failed);
        }
    }

    /** Returns whether another machine has been authenticated under a known name. */
    public boolean isSuccessor(String host) {
        return successors.contains(host);
    }

    /** Notes that a host has become a member, and so is no successor any more. */
    public void admitted(String host) {
        successors.remove(host);
    }

    /**
     * Authenticates a known host again, if it has another certificate and a token is configured for
     * it. It must not be a member, whose certificate no token may replace.
     */
    public void authenticateSuccessor(String host, List<String> addresses, ToolCall call)
            throws CommandFailure {
        try {
            if (tokens.outgoing(Optional.empty(), host).isPresent()
                    && hasAnotherCertificate(host, addresses)) {
                authenticated(host, addresses, Optional.empty(), call).close();
            }
        } catch (IOException failed) {
            throw failure(host, failed);
        }
    }

    private boolean hasAnotherCertificate(String host, List<String> addresses) {
        try {
            client.connect(host, socketAddress(host, addresses)).close();
            return false;
        } catch (IOException failed) {
            return failed instanceof HostAuthException refused
                    && refused.reason() == HostAuthException.Reason.OTHER_MACHINE;
        }
    }

    /** Authenticates a host and returns the connection, which the caller must close. */
    public HostChannel authenticated(
            String host, List<String> addresses, Optional<String> explicitToken, ToolCall call)
            throws CommandFailure {
        try {
            Optional<String> token = token(host, explicitToken, call.caller());
            if (token.isEmpty() || token.get().isBlank()) {
                throw CommandFailure.because(
                        "%s is not known, and there is no token for it".formatted(host),
                        "  create one there: aplomb cluster token",
                        "  and pass it here: echo TOKEN | aplomb host auth %s -p -"
                                .formatted(host));
            }
            String secret = token.get().strip();
            return StartingDaemon.retry(
                    ConnectException.class,
                    () -> call.warn(List.of(host + ": waiting for the daemon to start...")),
                    () -> client.authenticate(host, socketAddress(host, addresses), secret));
        } catch (IOException failed) {
            throw failure(host, failed);
        }
    }

    /**
     * Proves a token to a machine of another site, and returns the connection, which the caller
     * must close.
     */
    public HostChannel authenticatedForeign(String host, ToolCall call) throws CommandFailure {
        try {
            String token = token(host, Optional.empty(), call.caller()).orElse("").strip();
            if (token.isEmpty()) {
                token =
                        new String(call.caller().readFile(STANDARD_INPUT), StandardCharsets.UTF_8)
                                .strip();
            }
            return client.authenticateForeign(host, socketAddress(host, List.of()), token);
        } catch (IOException failed) {
            throw failure(host, failed);
        }
    }

    private Optional<String> token(String host, Optional<String> explicit, Caller caller)
            throws IOException {
        boolean fromInput = explicit.equals(Optional.of(STANDARD_INPUT));
        Optional<String> token = fromInput ? Optional.empty() : tokens.outgoing(explicit, host);
        if (token.isEmpty()) {
            String prompt =
                    "Token of %s (create it there with: aplomb cluster token): ".formatted(host);
            token = caller.ask(prompt, true);
        }
        return token.isEmpty() && fromInput
                ? Optional.of(new String(caller.readFile(STANDARD_INPUT), StandardCharsets.UTF_8))
                : token;
    }

    /** Removes a host from the known hosts. */
    public void deauthenticate(String host) throws CommandFailure {
        try {
            if (!known.remove(host)) {
                throw CommandFailure.because("host '%s' is not known".formatted(host));
            }
        } catch (IOException failed) {
            throw failure(host, failed);
        }
    }

    /** Returns the fingerprints of the known hosts by name. */
    public Map<String, String> fingerprints() throws CommandFailure {
        try {
            return known.all();
        } catch (IOException failed) {
            throw failure("the known hosts", failed);
        }
    }

    /** Returns the names of the known hosts. */
    public List<String> names() throws CommandFailure {
        try {
            return List.copyOf(known.all().keySet());
        } catch (IOException failed) {
            throw failure("the known hosts", failed);
        }
    }

    /** Connects to a known host. */
    public HostChannel connect(String host, List<String> addresses) throws CommandFailure {
        try {
            return client.connect(host, socketAddress(host, addresses));
        } catch (IOException failed) {
            throw failure(host, failed);
        }
    }

    /** Sends a request on a connection and converts a refusal into a failure. */
    public static HostReply send(HostChannel channel, HostRequest request) throws CommandFailure {
        try {
            HostReply reply = channel.call(request, TIMEOUT);
            if (reply instanceof HostReply.Refused refused) {
                throw CommandFailure.because(refused.reason());
            }
            return reply;
        } catch (IOException failed) {
            throw failure(channel.host(), failed);
        }
    }

    /** Sends a single request on a new connection. */
    public HostReply send(String host, List<String> addresses, HostRequest request)
            throws CommandFailure {
        try (HostChannel channel = connect(host, addresses)) {
            return send(channel, request);
        } catch (IOException failed) {
            throw failure(host, failed);
        }
    }

    /** Opens a byte stream on a new connection, which the caller must close. */
    public Socket openStream(String host, List<String> addresses, Call request)
            throws CommandFailure, IOException {
        HostChannel channel = connect(host, addresses);
        try {
            send(channel, new HostRequest.Stream(request));
            return channel.socket();
        } catch (CommandFailure refused) {
            channel.close();
            throw refused;
        }
    }

    /** Returns the underlying client, which reports failures as {@link IOException}. */
    public HostClient client() {
        return client;
    }

    static InetSocketAddress socketAddress(String host, List<String> addresses)
            throws UnknownHostException {
        String address = addresses.isEmpty() ? host : addresses.getFirst();
        return new InetSocketAddress(InetAddress.getByName(address), HostClient.PORT);
    }

    /** Converts a failure to reach a host into an error for the user. */
    public static CommandFailure failure(String host, IOException failed) {
        return switch (failed) {
            case HostAuthException enrolFailure ->
                    CommandFailure.because(String.valueOf(enrolFailure.getMessage()));
            case UnknownHostException _ ->
                    CommandFailure.because(
                            "the name '%s' cannot be resolved".formatted(host),
                            "  specify its address: %s addr=ADDRESS".formatted(host));
            case ConnectException _ ->
                    CommandFailure.because(
                            "%s: no daemon is listening there: %s"
                                    .formatted(host, SystemError.reason(failed)),
                            "  start it there: systemctl start aplomb, or: aplomb daemon");
            case SocketTimeoutException _, NoRouteToHostException _ ->
                    CommandFailure.because(
                            "%s: %s".formatted(host, SystemError.reason(failed)),
                            "  check that the machine runs, and that its firewall admits TCP port "
                                    + HostClient.PORT);
            default -> CommandFailure.because("%s: %s".formatted(host, SystemError.reason(failed)));
        };
    }
}
