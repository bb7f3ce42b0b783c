package io.aplomb.daemon.command;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.cli.command.ClusterWait;
import io.aplomb.cluster.cli.command.MachineOperations;
import io.aplomb.cluster.cli.status.BootSettings;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.MemberRoles;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.MembershipCodec;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.join.EnrolChannel;
import io.aplomb.cluster.join.EnrolReply;
import io.aplomb.cluster.join.EnrolRequest;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.NodeFiles;
import io.aplomb.cluster.node.SessionEnd;
import io.aplomb.cluster.pcs.ClusterRequest;
import io.aplomb.cluster.pki.AuthorityRotation;
import io.aplomb.cluster.pki.CertificateRequest;
import io.aplomb.cluster.pki.ClusterAuthority;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.daemon.machine.ClusterShutdown;
import io.aplomb.daemon.machine.InitialTiming;
import io.aplomb.daemon.machine.LocalMachine;
import io.aplomb.daemon.machine.NodeLifecycle;
import io.aplomb.daemon.machine.RemoteMachineClient;
import io.aplomb.host.process.StateDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the commands that set up a cluster, add and remove machines, and start and stop local
 * and remote nodes.
 */
public final class ClusterMachines implements MachineOperations {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMachines.class);

    /** Port of the links, the same as Corosync's. The store uses the next port. */
    static final int LINK_PORT = 5405;

    private final LocalMachine machine;
    private final RemoteMachineClient others;
    private final StateDirectory state;
    private final NodeLifecycle lifecycle;
    private final MachineCommands commands;
    private final InstantSource clock;
    private final ReentrantLock admitting = new ReentrantLock();
    private final DetachedWork growth = new DetachedWork();

    public ClusterMachines(
            LocalMachine machine,
            RemoteMachineClient others,
            StateDirectory state,
            NodeLifecycle lifecycle,
            MachineCommands commands,
            InstantSource clock) {
        this.machine = machine;
        this.others = others;
        this.state = state;
        this.lifecycle = lifecycle;
        this.commands = commands;
        this.clock = clock;
    }

    @Override
    public Map<String, Tool> commands() {
        return commands.commands(machine.name(), this);
    }

    @Override
    public BootSettings bootSettings() {
        return new BootSettings(
                SystemdBootStatus.isEnabled(SystemdBootStatus.SYSTEM), lifecycle.isEnabled());
    }

    @Override
    public int execute(ClusterRequest request, ToolCall call)
            throws CommandFailure, InterruptedException {
        switch (request) {
            case ClusterRequest.Authenticate auth -> authenticate(auth, call);
            case ClusterRequest.Deauthenticate deauth -> deauthenticate(deauth);
            case ClusterRequest.Setup setup -> setup(setup, call);
            case ClusterRequest.Nodes nodes -> nodes(nodes, call);
            case ClusterRequest.AddNode add -> add(add, call);
            case ClusterRequest.AddWitness add ->
                    addMember(add.host(), _ -> Member.Kind.WITNESS, true, add.enable(), call);
            case ClusterRequest.RemoveNodes remove -> {
                for (String node : remove.nodes()) {
                    remove(node, remove.skipOffline(), call);
                }
            }
            case ClusterRequest.RemoveWitness remove -> remove(witness(remove.name()), true, call);
            case ClusterRequest.ClearNode clear -> remove(clear.node(), true, call);
            case ClusterRequest.AddLink add ->
                    changeAddresses(now -> Networks.added(now, add.addresses()));
            case ClusterRequest.RemoveLinks remove ->
                    changeAddresses(now -> Networks.removed(now, remove.links()));
            case ClusterRequest.UpdateLink update ->
                    changeAddresses(
                            now -> Networks.updated(now, update.link(), update.addresses()));
            default ->
                    throw CommandFailure.because(
                            "this version of the daemon does not support "
                                    + request.getClass().getSimpleName());
        }
        return 0;
    }

    private interface MembershipUpdate {
        Membership of(Membership now) throws CommandFailure;
    }

    /** Changes the addresses of the existing nodes. All nodes apply the change at once. */
    private void changeAddresses(MembershipUpdate change)
            throws CommandFailure, InterruptedException {
        Membership now = running().state().membership();
        LiveCluster.submit(running(), new Command.ChangeMembership(now, change.of(now)));
    }

    private void authenticate(ClusterRequest.Authenticate auth, ToolCall call)
            throws CommandFailure {
        Optional<String> specified =
                auth.password().isEmpty() ? Optional.empty() : Optional.of(auth.password());
        if (!auth.tokenFile().isEmpty()) {
            specified =
                    Optional.of(
                            io.aplomb.cluster.cli.FileCluster.readText(
                                            call.caller(), auth.tokenFile())
                                    .strip());
        }
        for (ClusterRequest.Host host : auth.hosts()) {
            if (!host.name().equals(machine.name())) {
                others.authenticate(host.name(), host.addresses(), specified, call);
            }
            call.print(host.name() + ": Authorized\n");
        }
    }

    private void deauthenticate(ClusterRequest.Deauthenticate deauth) throws CommandFailure {
        for (String host : deauth.hosts().isEmpty() ? others.names() : deauth.hosts()) {
            others.deauthenticate(host);
        }
    }

    private void setup(ClusterRequest.Setup setup, ToolCall call)
            throws CommandFailure, InterruptedException {
        List<Member> members = growth.run(() -> form(setup, call));
        if (setup.start()) {
            awaitStart(members, setup.waitSeconds());
        }
    }

    private List<Member> form(ClusterRequest.Setup setup, ToolCall call)
            throws CommandFailure, InterruptedException {
        List<ClusterRequest.Host> hosts = resolved(setup.hosts());
        if (hosts.stream().noneMatch(host -> host.name().equals(machine.name()))) {
            throw CommandFailure.because(
                    "this machine is named '%s', which is not one of the nodes of the new cluster"
                            .formatted(machine.name()),
                    "  add it under that name, or start its daemon with --name");
        }
        Membership membership = Networks.reachable(membership(setup.cluster(), hosts));
        for (ClusterRequest.Host host : hosts) {
            ensureUnconfigured(host, setup.force(), call);
        }
        try {
            ClusterAuthority authority = ClusterAuthority.create(setup.cluster(), clock.instant());
            for (Member member : membership.members()) {
                prepare(member, membership, authority);
                call.print(member.name() + ": the cluster is set up\n");
            }
            if (!setup.timing().isEmpty()) {
                new InitialTiming(state).save(setup.timing());
            }
        } catch (GeneralSecurityException | IOException failed) {
            throw CommandFailure.because(String.valueOf(failed.getMessage()));
        }
        introduce(membership, List.of());
        for (Member member : membership.members()) {
            if (setup.enable()) {
                send(member, new EnrolRequest.Enable(true));
            }
        }
        if (setup.start()) {
            startAll(membership.members(), Optional.empty(), call);
        } else {
            call.print("Cluster has been successfully set up.\n");
        }
        return membership.members();
    }

    /**
     * Distributes the fingerprints that this machine knows to all members, so that any of them can
     * manage the cluster if this one fails.
     */
    private void introduce(Membership membership, List<String> replaced) throws CommandFailure {
        Map<String, String> known = new HashMap<>(others.fingerprints());
        known.keySet().retainAll(membership.members().stream().map(Member::name).toList());
        EnrolRequest introduction = new EnrolRequest.Introduce(known, replaced);
        for (Member member : membership.members()) {
            if (known.containsKey(member.name())) {
                try {
                    send(member, introduction);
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
    private static List<ClusterRequest.Host> resolved(List<ClusterRequest.Host> hosts)
            throws CommandFailure {
        List<ClusterRequest.Host> all = new ArrayList<>();
        for (ClusterRequest.Host host : hosts) {
            List<String> specified =
                    host.addresses().isEmpty() ? List.of(host.name()) : host.addresses();
            all.add(new ClusterRequest.Host(host.name(), Networks.resolved(specified)));
        }
        return all;
    }

    private static Membership membership(String cluster, List<ClusterRequest.Host> hosts) {
        List<Member> members = new ArrayList<>();
        for (ClusterRequest.Host host : hosts) {
            members.add(member(host, members.size() + 1, MemberRoles.forNewNode(members.size())));
        }
        return new Membership(cluster, UUID.randomUUID().toString(), 1, members);
    }

    private static Member member(ClusterRequest.Host host, int number, Member.Kind kind) {
        return new Member(
                host.name(),
                number,
                UUID.randomUUID().toString(),
                kind,
                host.addresses(),
                LINK_PORT,
                LINK_PORT + 1);
    }

    /**
     * Ensures that a machine is not in a cluster. With {@code force}, its existing cluster
     * configuration is destroyed.
     */
    private void ensureUnconfigured(ClusterRequest.Host host, boolean force, ToolCall call)
            throws CommandFailure {
        boolean here = host.name().equals(machine.name());
        if (!here) {
            others.authenticate(host.name(), host.addresses(), Optional.empty(), call);
        }
        EnrolReply.Status status = status(host.name(), host.addresses());
        if (status.cluster().isEmpty()) {
            return;
        }
        if (!force) {
            throw CommandFailure.because(
                    "%s: already a member of the cluster '%s'"
                            .formatted(host.name(), status.cluster()),
                    "  run aplomb cluster destroy there, or use --force");
        }
        EnrolReply _ = call(host.name(), host.addresses(), new EnrolRequest.Destroy());
    }

    private EnrolReply.Status status(String host, List<String> addresses) throws CommandFailure {
        return call(host, addresses, new EnrolRequest.Status()) instanceof EnrolReply.Status status
                ? status
                : new EnrolReply.Status(host, "", "", false, false);
    }

    /** Sends a request to a machine, which may be this one. */
    private EnrolReply call(String host, List<String> addresses, EnrolRequest request)
            throws CommandFailure {
        if (!host.equals(machine.name())) {
            return others.send(host, addresses, request);
        }
        EnrolReply reply = machine.handle(request, machine.name());
        if (reply instanceof EnrolReply.Refused refused) {
            throw CommandFailure.because(refused.reason());
        }
        return reply;
    }

    private void send(Member member, EnrolRequest request) throws CommandFailure {
        EnrolReply _ = call(member.name(), member.addresses(), request);
    }

    private void prepare(Member member, Membership membership, ClusterAuthority authority)
            throws CommandFailure, GeneralSecurityException {
        if (member.name().equals(machine.name())) {
            try {
                machine.configure(
                        authority.identity(
                                subject(member, membership), addresses(member), clock.instant()),
                        membership);
                authority.save(state.path());
                return;
            } catch (IOException failed) {
                throw CommandFailure.because(String.valueOf(failed.getMessage()));
            }
        }
        try (EnrolChannel channel = others.connect(member.name(), member.addresses())) {
            prepare(channel, member, membership, authority, ClusterVersion.FIRST);
        } catch (IOException failed) {
            throw RemoteMachineClient.failure(member.name(), failed);
        }
    }

    private void prepare(
            EnrolChannel channel,
            Member member,
            Membership membership,
            ClusterAuthority authority,
            int clusterVersion)
            throws CommandFailure, GeneralSecurityException {
        EnrolReply key = RemoteMachineClient.send(channel, new EnrolRequest.NewKey(member.name()));
        if (!(key instanceof EnrolReply.Key generated)) {
            throw CommandFailure.because(member.name() + " did not generate a key");
        }
        X509Certificate certificate =
                authority.issue(
                        subject(member, membership),
                        CertificateRequest.verified(generated.request()),
                        addresses(member),
                        clock.instant());
        EnrolReply _ =
                RemoteMachineClient.send(
                        channel,
                        new EnrolRequest.Prepare(
                                certificate.getEncoded(),
                                authority.certificate().getEncoded(),
                                Optional.of(authority.encoded()),
                                MembershipCodec.encode(membership),
                                clusterVersion));
    }

    private static NodeSubject subject(Member member, Membership membership) {
        return new NodeSubject(
                membership.cluster(), member.name(), UUID.fromString(member.certificateId()));
    }

    private static List<InetAddress> addresses(Member member) throws CommandFailure {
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

    private Membership knownMembership() throws CommandFailure {
        Optional<ClusterNode> running = lifecycle.node();
        if (running.isPresent()) {
            return running.get().state().membership();
        }
        try {
            return new NodeFiles(state.path())
                    .membership()
                    .orElseThrow(
                            () ->
                                    CommandFailure.because(
                                            "no cluster is set up here",
                                            "  set one up: aplomb cluster setup NAME NODE...",
                                            "  or join one: aplomb cluster join MEMBER"));
        } catch (IOException damaged) {
            throw CommandFailure.because(String.valueOf(damaged.getMessage()));
        }
    }

    private void nodes(ClusterRequest.Nodes request, ToolCall call)
            throws CommandFailure, InterruptedException {
        List<Member> chosen = chosen(request.scope());
        switch (request.action()) {
            case START -> startAll(chosen, request.waitSeconds(), call);
            case STOP, KILL -> {
                prepareToStop(request, chosen, call);
                // Reverse order, so that the likely leader stops last: every leader change takes
                // time.
                sendToEach(
                        chosen.reversed(),
                        new EnrolRequest.Stop(),
                        "Stopping Cluster...",
                        "Cluster Stopped",
                        call);
            }
            case ENABLE ->
                    sendToEach(chosen, new EnrolRequest.Enable(true), "", "Cluster Enabled", call);
            case DISABLE ->
                    sendToEach(
                            chosen, new EnrolRequest.Enable(false), "", "Cluster Disabled", call);
            case DESTROY ->
                    sendToEach(
                            chosen.reversed(),
                            new EnrolRequest.Destroy(),
                            "Destroying Cluster...",
                            "Successfully destroyed cluster",
                            call);
        }
    }

    private List<Member> chosen(ClusterRequest.Scope scope) throws CommandFailure {
        Membership membership = knownMembership();
        if (scope.all()) {
            return membership.members();
        }
        List<Member> chosen = new ArrayList<>();
        for (String name : scope.nodes().isEmpty() ? List.of(machine.name()) : scope.nodes()) {
            chosen.add(
                    membership
                            .find(name)
                            .orElseThrow(
                                    () ->
                                            CommandFailure.because(
                                                    "node '%s' does not belong to this cluster"
                                                            .formatted(name))));
        }
        return chosen;
    }

    private void prepareToStop(ClusterRequest.Nodes request, List<Member> chosen, ToolCall call)
            throws CommandFailure, InterruptedException {
        if (request.action() == ClusterRequest.Action.KILL) {
            return;
        }
        Optional<ClusterNode> running = lifecycle.node();
        if (chosen.containsAll(knownMembership().members())) {
            ClusterShutdown.stopAllResources(
                    chosen,
                    request.force(),
                    (member, sent) -> call(member.name(), member.addresses(), sent),
                    call);
        } else if (running.isPresent() && !request.force()) {
            ClusterShutdown.requireQuorumWithout(chosen, running.get());
        }
    }

    private void sendToEach(
            List<Member> members, EnrolRequest request, String before, String after, ToolCall call)
            throws CommandFailure {
        List<String> failures = new ArrayList<>();
        for (Member member : members) {
            if (!before.isEmpty()) {
                call.print(member.name() + ": " + before + "\n");
            }
            try {
                send(member, request);
                call.print(member.name() + ": " + after + "\n");
            } catch (CommandFailure failure) {
                failures.addAll(failure.lines());
            }
        }
        if (!failures.isEmpty()) {
            throw new CommandFailure(1, failures);
        }
    }

    /** A new cluster refuses secrets and the states of agents until every node has done so. */
    private static boolean haveAnnounced(List<Member> members, ClusterState state) {
        return members.stream()
                .filter(Member::runsResources)
                .map(Member::name)
                .allMatch(state.clusterVersion().announced()::containsKey);
    }

    private void startAll(List<Member> members, Optional<Long> waitSeconds, ToolCall call)
            throws CommandFailure, InterruptedException {
        sendToEach(
                members, new EnrolRequest.Start(), "Starting Cluster...", "Cluster Started", call);
        awaitStart(members, waitSeconds);
    }

    private void awaitStart(List<Member> members, Optional<Long> waitSeconds)
            throws CommandFailure, InterruptedException {
        if (waitSeconds.isPresent() && lifecycle.node().isPresent()) {
            ClusterNode node = running();
            InitialTiming timing = new InitialTiming(state);
            ClusterWait.untilIdleAfter(
                    () ->
                            !timing.isPending()
                                    && haveAnnounced(members, node.state())
                                    && !ClusterShutdown.isRequestedByAny(members, node.state()),
                    node,
                    waitSeconds.get());
        }
    }

    private ClusterNode running() throws CommandFailure {
        return lifecycle
                .node()
                .orElseThrow(
                        () ->
                                CommandFailure.because(
                                        "cluster is not currently running on this node",
                                        "  start it: aplomb cluster start"));
    }

    private void add(ClusterRequest.AddNode add, ToolCall call)
            throws CommandFailure, InterruptedException {
        addMember(add.host(), MemberRoles::forNewNode, add.start(), add.enable(), call);
        if (add.start() && add.waitSeconds().isPresent()) {
            ClusterWait.untilIdle(running(), add.waitSeconds().get());
        }
    }

    /** Adds and enables a member, whose kind is a function of the number of voters. */
    private void addMember(
            ClusterRequest.Host host,
            IntFunction<Member.Kind> kind,
            boolean start,
            boolean enable,
            ToolCall call)
            throws CommandFailure, InterruptedException {
        growth.run(
                () -> {
                    Member member =
                            admit(
                                    host,
                                    kind.apply(running().state().membership().voters()),
                                    start,
                                    call);
                    if (enable) {
                        send(member, new EnrolRequest.Enable(true));
                    }
                    return member;
                });
    }

    /** Adds a machine as a member. Its node must be running before the others count its vote. */
    private Member admit(ClusterRequest.Host wanted, Member.Kind kind, boolean start, ToolCall call)
            throws CommandFailure, InterruptedException {
        ClusterNode node = running();
        ClusterRequest.Host host = resolved(List.of(wanted)).getFirst();
        Membership membership = node.state().membership();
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
        ensureUnconfigured(host, false, call);
        Member member;
        try (EnrolChannel channel = others.connect(host.name(), host.addresses())) {
            member =
                    admit(
                            channel,
                            now ->
                                    new Member(
                                            host.name(),
                                            nextNumber(now),
                                            UUID.randomUUID().toString(),
                                            kind,
                                            host.addresses(),
                                            LINK_PORT,
                                            LINK_PORT + 1));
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
     * previous one produced.
     */
    private Member admit(EnrolChannel channel, Function<Membership, Member> wanted)
            throws CommandFailure, InterruptedException {
        admitting.lockInterruptibly();
        try {
            ClusterNode node = running();
            Membership now = node.state().membership();
            Member member = wanted.apply(now).withDataGeneration(now.generation());
            Membership extended = Networks.reachable(withMember(now, member));
            prepare(channel, member, extended, authority(), node.state().clusterVersion().number());
            EnrolReply _ = RemoteMachineClient.send(channel, new EnrolRequest.Start());
            if (LiveCluster.await(node.changeMembership(now, extended))
                    instanceof Reply.Refused refused) {
                EnrolReply _ = RemoteMachineClient.send(channel, new EnrolRequest.Destroy());
                throw CommandFailure.because(refused.reason());
            }
            introduce(extended, List.of(member.name()));
            return member;
        } catch (GeneralSecurityException failed) {
            throw CommandFailure.because(String.valueOf(failed.getMessage()));
        } finally {
            admitting.unlock();
        }
    }

    /** Returns the reason for rejecting a join request, or empty if it is acceptable. */
    public Optional<String> refusal(EnrolRequest.Join join) {
        try {
            Membership membership = running().state().membership();
            ClusterAuthority _ = authority();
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
            return Optional.of(String.join(" ", failure.lines()).replaceFirst("^Error: ", ""));
        }
    }

    /** Waits until a member can be replaced, or returns why it cannot. */
    private Optional<String> refusalToReplace(String name)
            throws CommandFailure, InterruptedException {
        if (name.equals(machine.name())) {
            return Optional.of("the joining machine has the same name as this one: " + name);
        }
        Optional<String> refusal =
                SessionEnd.await(running(), name, SessionEnd.TIMEOUT).map(Reply.Refused::reason);
        return refusal.or(
                () ->
                        lifecycle
                                .node()
                                .flatMap(node -> node.view().lackOfQuorum())
                                .map(reason -> "the cluster has no quorum: " + reason));
    }

    /**
     * Admits a machine whose request has passed {@link #refusal}. If it replaces a member, it keeps
     * that member's number and role.
     */
    public void admit(EnrolRequest.Join join, EnrolChannel channel)
            throws CommandFailure, InterruptedException {
        List<String> addresses = Networks.resolved(join.addresses());
        Member _ =
                admit(
                        channel,
                        now ->
                                new Member(
                                        join.node(),
                                        now.find(join.node())
                                                .map(Member::number)
                                                .orElse(nextNumber(now)),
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
            if (new AuthorityRotation(state.path()).isUnfinished()) {
                throw CommandFailure.because(
                        "the CA is being replaced; complete that first: aplomb cluster rotate");
            }
            return ClusterAuthority.load(state.path())
                    .orElseThrow(
                            () ->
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

    private String witness(String name) throws CommandFailure {
        if (!name.isEmpty()) {
            return name;
        }
        return knownMembership().members().stream()
                .filter(member -> member.kind() == Member.Kind.WITNESS)
                .map(Member::name)
                .findFirst()
                .orElseThrow(() -> CommandFailure.because("there is no witness"));
    }

    private void remove(String name, boolean evenOffline, ToolCall call)
            throws CommandFailure, InterruptedException {
        ClusterNode node = running();
        Membership membership = node.state().membership();
        Member member =
                membership
                        .find(name)
                        .orElseThrow(
                                () ->
                                        CommandFailure.because(
                                                "node '"
                                                        + name
                                                        + "' does not appear to exist in the"
                                                        + " configuration"));
        if (name.equals(machine.name())) {
            throw CommandFailure.because("a node cannot remove itself: run this on another node");
        }
        Map<String, CommandFailure> failures = new LinkedHashMap<>();
        try {
            send(member, new EnrolRequest.Stop());
        } catch (CommandFailure unreachable) {
            if (!evenOffline) {
                throw unreachable;
            }
            failures.put(name, unreachable);
        }
        Membership reduced = MemberRoles.without(membership, name, node.state()::isUp);
        if (LiveCluster.await(node.changeMembership(membership, reduced))
                instanceof Reply.Refused refused) {
            throw CommandFailure.because(refused.reason());
        }
        if (failures.isEmpty()) {
            send(member, new EnrolRequest.Destroy());
        } else {
            call.warn(
                    List.of(
                            "Warning: %s could not be reached; run aplomb cluster destroy there"
                                    .formatted(name)));
        }
        EnrolReply _ =
                machine.handle(new EnrolRequest.Introduce(Map.of(), List.of(name)), machine.name());
        introduce(reduced, List.of(name));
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
