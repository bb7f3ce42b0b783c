package io.aplomb.daemon.command;

import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.cli.command.ClusterWait;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.MemberRoles;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.join.HostChannel;
import io.aplomb.cluster.join.HostRequest;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.SessionEnd;
import io.aplomb.cluster.pcs.ClusterRequest;
import io.aplomb.cluster.pki.AuthorityRotation;
import io.aplomb.cluster.pki.ClusterAuthority;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.daemon.machine.LocalMachine;
import io.aplomb.daemon.machine.NodeLifecycle;
import io.aplomb.daemon.machine.RemoteMachineClient;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.process.StateDirectory;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The admission and removal of members, and changes of their addresses. Thread-safe; its calls
 * block, and admissions run one at a time.
 */
public final class MembershipChanges {
    private final ReentrantLock admitting = new ReentrantLock();
    private final LocalMachine machine;
    private final RemoteMachineClient others;
    private final StateDirectory state;
    private final NodeLifecycle lifecycle;
    private final DetachedWork growth;
    private final Enrolment enrolment;
    private final NodeControl control;

    MembershipChanges(
            LocalMachine machine,
            RemoteMachineClient others,
            StateDirectory state,
            NodeLifecycle lifecycle,
            DetachedWork growth,
            Enrolment enrolment,
            NodeControl control) {
        this.machine = machine;
        this.others = others;
        this.state = state;
        this.lifecycle = lifecycle;
        this.growth = growth;
        this.enrolment = enrolment;
        this.control = control;
    }

    interface MembershipUpdate {
        Membership of(Membership now) throws CommandFailure;
    }

    /** Changes the addresses of the existing nodes. All nodes apply the change at once. */
    void changeAddresses(MembershipUpdate change) throws CommandFailure, InterruptedException {
        Membership now = control.running().state().membership();
        LiveCluster.submit(control.running(), new Command.ChangeMembership(now, change.of(now)));
    }

    void add(ClusterRequest.AddNode add, ToolCall call)
            throws CommandFailure, InterruptedException {
        addMember(add.host(), MemberRoles::forNewNode, add.start(), add.enable(), call);
        if (add.start() && add.waitSeconds().isPresent()) {
            ClusterWait.untilIdle(control.running(), add.waitSeconds().get());
        }
    }

    /** Adds and enables a member, whose kind is a function of the number of voters. */
    void addMember(
            ClusterRequest.Host host,
            IntFunction<Member.Kind> kind,
            boolean start,
            boolean enable,
            ToolCall call)
            throws CommandFailure, InterruptedException {
        growth.run(() ->
                admit(
                        host,
                        kind.apply(control.running().state().membership().voters()),
                        start,
                        enable,
                        call));
    }

    /** Adds a machine as a member. Its node must be running before the others count its vote. */
    private Member admit(
            ClusterRequest.Host wanted,
            Member.Kind kind,
            boolean start,
            boolean enable,
            ToolCall call)
            throws CommandFailure, InterruptedException {
        ClusterNode node = control.running();
        ClusterRequest.Host host = Enrolment.resolved(List.of(wanted)).getFirst();
        Membership membership = LiveCluster.await(node.currentState()).membership();
        if (membership.find(host.name()).isPresent()) {
            throw CommandFailure.because(
                    "node '%s' is already a member of this cluster".formatted(host.name()),
                    "  if it was reinstalled, run there: aplomb cluster join MEMBER");
        }
        if (kind == Member.Kind.WITNESS && membership.voters() >= MemberRoles.MAX_VOTERS) {
            throw CommandFailure.because(
                    "the cluster has %d voters and needs no witness"
                            .formatted(membership.voters()));
        }
        // An interrupted removal leaves the fingerprint of a predecessor with the same name.
        others.authenticateSuccessor(host.name(), host.addresses(), call);
        // An interrupted admission leaves a machine that takes itself for a member. The cluster
        // may have begun a new generation since. A later generation than ours is not obsolete.
        enrolment.ensureUnconfigured(
                host,
                status ->
                        status.clusterId().equals(membership.id())
                                && status.generation() <= membership.generation(),
                call);
        Member member;
        try (HostChannel channel = others.connect(host.name(), host.addresses())) {
            member =
                    admit(
                            channel,
                            enable,
                            now ->
                                    new Member(
                                            host.name(),
                                            nextNumber(now),
                                            UUID.randomUUID().toString(),
                                            kind,
                                            host.addresses(),
                                            Enrolment.LINK_PORT,
                                            Enrolment.LINK_PORT + 1));
        } catch (IOException failed) {
            throw RemoteMachineClient.failure(host.name(), failed);
        }
        call.print(
                "%s: added to the cluster%s%n"
                        .formatted(
                                member.name(),
                                kind == Member.Kind.WITNESS ? ", as a witness" : ""));
        if (!start) {
            call.print(member.name() + ": its node has been started, because it is a voter\n");
        }
        return member;
    }

    /**
     * Admits a machine. Admissions are serialized, so that each extends the membership that the
     * previous one produced. The commit is the last step, because nothing repeats an admission that
     * is interrupted after it.
     */
    private Member admit(HostChannel channel, boolean enable, Function<Membership, Member> wanted)
            throws CommandFailure, InterruptedException {
        admitting.lockInterruptibly();
        try {
            ClusterNode node = control.running();
            Membership now = node.state().membership();
            Member member = wanted.apply(now).withDataGeneration(now.generation());
            Membership extended = Networks.reachable(withMember(now, member));
            enrolment.prepare(
                    channel,
                    member,
                    extended,
                    authority(),
                    new AuthorityRotation(state.path()).export(),
                    node.state().clusterVersion().number());
            if (enable) {
                RemoteMachineClient.send(channel, new HostRequest.Enable(true));
            }
            RemoteMachineClient.send(channel, new HostRequest.Start());
            enrolment.introduce(extended, List.of(member.name()));
            others.admitted(member.name());
            if (LiveCluster.await(node.changeMembership(now, extended))
                    instanceof Reply.Refused refused) {
                RemoteMachineClient.send(channel, new HostRequest.Destroy());
                throw CommandFailure.because(refused.reason());
            }
            return member;
        } catch (IOException | GeneralSecurityException failed) {
            throw CommandFailure.because(String.valueOf(failed.getMessage()));
        } finally {
            admitting.unlock();
        }
    }

    /** Returns the reason for rejecting a join request, or empty if it is acceptable. */
    public Optional<String> refusal(HostRequest.Join join) {
        try {
            Membership membership = control.running().state().membership();
            authority();
            int networks = membership.members().getFirst().addresses().size();
            if (!NodeSubject.isName(join.node())) {
                return Optional.of("'%s' is not a valid node name".formatted(join.node()));
            }
            if (join.addresses().size() != networks) {
                return Optional.of(
                        "this cluster has %d networks: specify one addr=ADDRESS for each"
                                .formatted(networks));
            }
            return membership.find(join.node()).isPresent()
                    ? refusalToReplace(join.node())
                    : Optional.empty();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return Optional.of("the daemon is shutting down");
        } catch (CommandFailure failure) {
            return Optional.of(failure.reason());
        }
    }

    /** Waits until a member can be replaced, or returns why it cannot. */
    private Optional<String> refusalToReplace(String name)
            throws CommandFailure, InterruptedException {
        if (name.equals(machine.name())) {
            return Optional.of("the joining machine has the same name as this one: " + name);
        }
        Optional<String> refusal =
                SessionEnd.await(control.running(), name, SessionEnd.TIMEOUT)
                        .map(Reply.Refused::reason);
        return refusal.or(() ->
                lifecycle
                        .node()
                        .flatMap(node -> node.view().lackOfQuorum())
                        .map(reason -> "the cluster has no quorum: " + reason));
    }

    /**
     * Admits a machine whose request has passed {@link #refusal}. If it replaces a member, it keeps
     * that member's number and role.
     */
    public void admit(HostRequest.Join join, HostChannel channel)
            throws CommandFailure, InterruptedException {
        List<String> addresses = Networks.resolved(join.addresses());
        admit(
                channel,
                false,
                now ->
                        new Member(
                                join.node(),
                                now.find(join.node()).map(Member::number).orElse(nextNumber(now)),
                                UUID.randomUUID().toString(),
                                now.find(join.node())
                                        .filter(Member::votes)
                                        .map(Member::kind)
                                        .orElse(MemberRoles.forNewNode(now.voters())),
                                addresses,
                                join.linkPort(),
                                join.storePort()));
    }

    private ClusterAuthority authority() throws CommandFailure {
        try {
            return ClusterAuthority.load(state.path())
                    .orElseThrow(() ->
                            CommandFailure.because(
                                    "the cluster CA key is not on this machine: add the node from another one"));
        } catch (IOException damaged) {
            throw CommandFailure.because(String.valueOf(damaged.getMessage()));
        }
    }

    private static int nextNumber(Membership membership) {
        return membership.members().stream().mapToInt(Member::number).max().orElse(0) + 1;
    }

    private static Membership withMember(Membership membership, Member member) {
        List<Member> members = new ArrayList<>(membership.members());
        members.removeIf(old -> old.name().equals(member.name()));
        members.add(member);
        return new Membership(
                membership.cluster(), membership.id(), membership.generation(), members);
    }

    String witness(String name) throws CommandFailure {
        if (!name.isEmpty()) {
            return name;
        }
        return control.knownMembership().members().stream()
                .filter(member -> member.kind() == Member.Kind.WITNESS)
                .map(Member::name)
                .findFirst()
                .orElseThrow(() -> CommandFailure.because("there is no witness"));
    }

    void remove(String name, boolean evenOffline, ToolCall call)
            throws CommandFailure, InterruptedException {
        ClusterNode node = control.running();
        Membership membership = node.state().membership();
        Member member =
                membership
                        .find(name)
                        .orElseThrow(() ->
                                CommandFailure.because(
                                        "node '"
                                                + name
                                                + "' does not appear to exist in the"
                                                + " configuration"));
        if (name.equals(machine.name())) {
            throw CommandFailure.because("a node cannot remove itself: run this on another node");
        }
        boolean stopped = true;
        try {
            enrolment.send(member, new HostRequest.Stop());
        } catch (CommandFailure unreachable) {
            if (!evenOffline) {
                throw unreachable;
            }
            stopped = false;
        }
        // A successor has nothing to destroy, and must stay authenticated in order to be added.
        boolean replaced = stopped && enrolment.hasSuccessor(member);
        Membership reduced = MemberRoles.without(membership, name, node.state()::isUp);
        if (LiveCluster.await(node.changeMembership(membership, reduced))
                instanceof Reply.Refused refused) {
            throw CommandFailure.because(refused.reason());
        }
        if (!stopped) {
            call.warn(
                    List.of(
                            "Warning: %s could not be reached; run aplomb cluster destroy there"
                                    .formatted(name)));
        } else if (!replaced) {
            enrolment.send(member, new HostRequest.Destroy());
        }
        if (!replaced) {
            machine.handle(new HostRequest.Introduce(Map.of(), List.of(name)), machine.name());
        }
        enrolment.introduce(reduced, List.of(name));
        call.print(name + ": removed from the cluster\n");
        call.warn(
                List.of(
                        "%s had the cluster's keys. To make copies useless: aplomb cluster rotate"
                                .formatted(name)));
        for (Member promoted : reduced.members()) {
            if (!membership.members().contains(promoted)) {
                call.print(promoted.name() + ": is now a voter\n");
            }
        }
    }
}
