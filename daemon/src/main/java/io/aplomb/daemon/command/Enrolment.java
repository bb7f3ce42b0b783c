package io.aplomb.daemon.command;

import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.MembershipCodec;
import io.aplomb.cluster.join.HostChannel;
import io.aplomb.cluster.join.HostReply;
import io.aplomb.cluster.join.HostRequest;
import io.aplomb.cluster.pcs.ClusterRequest;
import io.aplomb.cluster.pki.CertificateRequest;
import io.aplomb.cluster.pki.ClusterAuthority;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.daemon.machine.LocalMachine;
import io.aplomb.daemon.machine.RemoteMachineClient;
import io.aplomb.host.command.CommandFailure;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps that make a machine a member, and the requests to this and other machines that they
 * consist of. Thread-safe; its calls block.
 */
final class Enrolment {
    private static final Logger LOG = LoggerFactory.getLogger(Enrolment.class);

    /** Port of the links, the same as Corosync's. The store uses the next port. */
    static final int LINK_PORT = 5405;

    private final LocalMachine machine;
    private final RemoteMachineClient others;
    private final InstantSource clock;

    Enrolment(LocalMachine machine, RemoteMachineClient others, InstantSource clock) {
        this.machine = machine;
        this.others = others;
        this.clock = clock;
    }

    /**
     * Distributes the fingerprints that this machine knows to all members, so that any of them can
     * manage the cluster if this one fails.
     *
     * @param replaced the machines that have just joined or left. One that has joined takes all
     *     fingerprints, since it may have outdated ones from an earlier membership
     */
    void introduce(Membership membership, List<String> replaced) throws CommandFailure {
        Map<String, String> known = new HashMap<>(others.fingerprints());
        known.keySet().retainAll(membership.members().stream().map(Member::name).toList());
        for (Member member : membership.members()) {
            if (known.containsKey(member.name()) && !member.name().equals(machine.name())) {
                List<String> outdated =
                        replaced.contains(member.name()) ? List.copyOf(known.keySet()) : replaced;
                try {
                    send(member, new HostRequest.Introduce(known, outdated));
                } catch (CommandFailure failures) {
                    LOG.warn(
                            "cannot send the known hosts to {}: {}",
                            member.name(),
                            failures.lines());
                }
            }
        }
    }

    /** Resolves the hosts to IP addresses, so that all nodes always use the same ones. */
    static List<ClusterRequest.Host> resolved(List<ClusterRequest.Host> hosts)
            throws CommandFailure {
        List<ClusterRequest.Host> all = new ArrayList<>();
        for (ClusterRequest.Host host : hosts) {
            List<String> specified =
                    host.addresses().isEmpty() ? List.of(host.name()) : host.addresses();
            all.add(new ClusterRequest.Host(host.name(), Networks.resolved(specified)));
        }
        return all;
    }

    /**
     * Ensures that a machine is not in a cluster.
     *
     * @param obsolete decides whether its existing cluster configuration may be destroyed
     */
    void ensureUnconfigured(
            ClusterRequest.Host host, Predicate<HostReply.Status> obsolete, ToolCall call)
            throws CommandFailure {
        boolean here = host.name().equals(machine.name());
        if (!here) {
            others.authenticate(host.name(), host.addresses(), Optional.empty(), call);
        }
        HostReply.Status status = status(host.name(), host.addresses());
        if (status.cluster().isEmpty()) {
            return;
        }
        if (!obsolete.test(status)) {
            throw CommandFailure.because(
                    "%s: already a member of the cluster '%s'"
                            .formatted(host.name(), status.cluster()),
                    "  run aplomb cluster destroy there, or use --force");
        }
        call(host.name(), host.addresses(), new HostRequest.Destroy());
    }

    /**
     * Returns whether a clean machine has taken the place of a member, and has been authenticated
     * under its name. What the machine says is not enough, since a member that is being removed
     * must not be able to stay trusted.
     */
    boolean hasSuccessor(Member member) {
        try {
            return others.isSuccessor(member.name())
                    && status(member.name(), member.addresses()).cluster().isEmpty();
        } catch (CommandFailure _) {
            return false;
        }
    }

    private HostReply.Status status(String host, List<String> addresses) throws CommandFailure {
        return call(host, addresses, new HostRequest.Status()) instanceof HostReply.Status status
                ? status
                : new HostReply.Status(host, "", "", "", 0, false, false);
    }

    /** Sends a request to a machine, which may be this one. */
    HostReply call(String host, List<String> addresses, HostRequest request) throws CommandFailure {
        if (!host.equals(machine.name())) {
            return others.send(host, addresses, request);
        }
        HostReply reply = machine.handle(request, machine.name());
        if (reply instanceof HostReply.Refused refused) {
            throw CommandFailure.because(refused.reason());
        }
        return reply;
    }

    void send(Member member, HostRequest request) throws CommandFailure {
        call(member.name(), member.addresses(), request);
    }

    void prepare(
            HostChannel channel,
            Member member,
            Membership membership,
            ClusterAuthority authority,
            List<byte[]> rotation,
            int clusterVersion)
            throws CommandFailure, GeneralSecurityException {
        HostReply key = RemoteMachineClient.send(channel, new HostRequest.NewKey(member.name()));
        if (!(key instanceof HostReply.Key generated)) {
            throw CommandFailure.because(member.name() + " did not generate a key");
        }
        X509Certificate certificate =
                authority.issue(
                        subject(member, membership),
                        CertificateRequest.verified(generated.request()),
                        addresses(member),
                        clock.instant());
        RemoteMachineClient.send(
                channel,
                new HostRequest.Prepare(
                        certificate.getEncoded(),
                        authority.certificate().getEncoded(),
                        Optional.of(authority.encoded()),
                        rotation,
                        MembershipCodec.encode(membership),
                        clusterVersion));
    }

    static NodeSubject subject(Member member, Membership membership) {
        return new NodeSubject(
                membership.cluster(), member.name(), UUID.fromString(member.certificateId()));
    }

    static List<InetAddress> addresses(Member member) throws CommandFailure {
        List<InetAddress> addresses = new ArrayList<>();
        for (String address : member.addresses()) {
            try {
                addresses.add(InetAddress.getByName(address));
            } catch (UnknownHostException unknown) {
                throw RemoteMachineClient.failure(address, unknown);
            }
        }
        return addresses;
    }
}
