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
        EnrolHandler handler, KnownHosts hosts, String fingerprint, boolean provedToken)
        implements EnrolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AuthorizingHandler.class);

    @Override
    public EnrolReply handle(EnrolRequest request, String host) {
        if (request instanceof EnrolRequest.Foreign(Call call)) {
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
        return new EnrolReply.Refused(
                host + " is not a member of the cluster of the machine that it asked");
    }

    private EnrolReply handleForeign(Call call) {
        try {
            return new EnrolReply.Result(handler.foreign().handle(fingerprint, provedToken, call));
        } catch (IOException failed) {
            return EnrolReply.Failure.of(failed);
        }
    }

    private boolean isAllowed(EnrolRequest request) throws IOException {
        if (request instanceof EnrolRequest.Stream(Call call)
                && handler.foreign().mayOpen(fingerprint, call)) {
            return true;
        }
        Set<String> names = hosts.names(fingerprint);
        if (names.isEmpty()) {
            return false;
        }
        if (request instanceof EnrolRequest.Join) {
            return provedToken;
        }
        if (request instanceof EnrolRequest.Status) {
            return true;
        }
        Optional<Set<String>> members = handler.members();
        return members.isEmpty() || !Collections.disjoint(members.get(), names);
    }

    @Override
    public void admit(EnrolRequest.Join join, EnrolChannel machine) throws IOException {
        handler.admit(join, machine);
    }

    @Override
    public void serve(EnrolRequest.Stream stream, Socket socket) throws IOException {
        handler.serve(stream, socket);
    }
}
