package io.aplomb.cluster.join;

import io.aplomb.host.rpc.Call;
import java.io.IOException;
import java.net.Socket;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes each request of one connection by the known hosts and the members at that moment.
 *
 * <p>A machine that is not in a cluster serves all its known hosts. One that is in a cluster serves
 * the members; other known hosts may only ask for its status, or join with a token. The requests of
 * other sites are left to {@link ForeignMachines}.
 *
 * @param fingerprint identifies the peer. The name that it gives for itself grants nothing
 * @param provedToken whether the peer proved a token on this connection
 */
record AuthorizingHandler(
        HostRequestHandler handler, KnownHosts hosts, String fingerprint, boolean provedToken)
        implements HostRequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AuthorizingHandler.class);

    @Override
    public HostReply handle(HostRequest request, String host) {
        if (request instanceof HostRequest.Foreign(Call call)) {
            return handleForeign(call);
        }
        try {
            if (isAllowed(request)) {
                return handler.handle(request, host);
            }
        } catch (IOException unreadable) {
            LOG.error("cannot authorize a request: {}", unreadable.getMessage());
        }
        LOG.warn("refused a request of {} ({}), which is not a member", host, fingerprint);
        return new HostReply.Refused(
                host + " is not a member of the cluster of the machine that it asked");
    }

    private HostReply handleForeign(Call call) {
        try {
            return new HostReply.Result(handler.foreign().handle(fingerprint, provedToken, call));
        } catch (IOException failed) {
            return HostReply.Failure.of(failed);
        }
    }

    private boolean isAllowed(HostRequest request) throws IOException {
        if (request instanceof HostRequest.Stream(Call call)
                && handler.foreign().mayOpen(fingerprint, call)) {
            return true;
        }
        Set<String> names = hosts.names(fingerprint);
        if (names.isEmpty()) {
            return false;
        }
        if (request instanceof HostRequest.Join) {
            return provedToken;
        }
        if (request instanceof HostRequest.Status) {
            return true;
        }
        Optional<Set<String>> members = handler.members();
        return members.isEmpty() || !Collections.disjoint(members.get(), names);
    }

    @Override
    public void admit(HostRequest.Join join, HostChannel machine) throws IOException {
        handler.admit(join, machine);
    }

    @Override
    public void serve(HostRequest.Stream stream, Socket socket) throws IOException {
        handler.serve(stream, socket);
    }
}
