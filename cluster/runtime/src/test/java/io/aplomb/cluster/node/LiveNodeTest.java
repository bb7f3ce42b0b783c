package io.aplomb.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.route.Route;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.VersionRange;
import io.aplomb.cluster.controller.Watchdogs;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.pki.ClusterAuthority;
import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.cluster.store.Store;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests real nodes on loopback addresses. */
class LiveNodeTest {
    @TempDir Path directory;

    private List<ClusterNode> started(int count) throws Exception {
        return started(count, Instant.now());
    }

    private List<ClusterNode> started(int count, Instant certified) throws Exception {
        List<ClusterNode> nodes = new ArrayList<>();
        for (Member member : setUp(count, certified)) {
            nodes.add(start(member.name()));
        }
        return nodes;
    }

    /**
     * Sets up the nodes.
     *
     * @param certified the time at which their certificates were issued
     */
    private List<Member> setUp(int count, Instant certified) throws Exception {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            members.add(
                    new Member(
                            "node" + i,
                            i,
                            UUID.randomUUID().toString(),
                            Member.Kind.VOTER,
                            List.of("127.0.0.1"),
                            Ports.free(),
                            Ports.free()));
        }
        Membership membership = new Membership("test", UUID.randomUUID().toString(), 1, members);
        ClusterAuthority authority = ClusterAuthority.create("test", Instant.now());
        for (Member member : members) {
            Path state = directory.resolve(member.name());
            new NodeFiles(state).write(membership);
            NodeSubject subject =
                    new NodeSubject("test", member.name(), UUID.fromString(member.identity()));
            authority.identity(subject, List.of(), certified).save(state);
            authority.save(state);
        }
        return members;
    }

    /** Prepares the state directory of a machine that joins. */
    private void enrol(String name, NodeSubject subject, Membership membership) throws Exception {
        Path state = directory.resolve(name);
        new NodeFiles(state).write(membership);
        ClusterAuthority.load(directory.resolve("node1"))
                .orElseThrow()
                .identity(subject, List.of(), Instant.now())
                .save(state);
    }

    private ClusterNode start(String name) throws IOException {
        return new SupervisedNode(
                directory.resolve(name), NodeSettings.defaults(Path.of("aplomb")));
    }

    private static Element element(String name, Map<String, String> attributes, Element... inside) {
        return Element.of(name, attributes).withChildren(List.of(inside));
    }

    @Test
    void cluster_ofThree_startsAResourceOnce_andStopsGracefully() throws Exception {
        List<ClusterNode> nodes = started(3);
        ClusterNode first = nodes.getFirst();
        ClusterState state = currentState(first);
        Element dummy =
                element(
                        "primitive",
                        Map.of(
                                "id",
                                "d1",
                                "class",
                                "ocf",
                                "provider",
                                "pacemaker",
                                "type",
                                "Dummy"),
                        element(
                                "operations",
                                Map.of(),
                                element(
                                        "op",
                                        Map.of(
                                                "id",
                                                "d1-monitor",
                                                "name",
                                                "monitor",
                                                "interval",
                                                "1s"))));
        Element configuration =
                state.configuration()
                        .withChanged(
                                child -> child.is("resources"),
                                Element.of("resources", Map.of()),
                                section -> section.withChild(dummy));
        Reply reply =
                first.submit(
                                new Command.ReplaceConfiguration(
                                        configuration, state.version(), "test", "a resource", 0))
                        .get(60, TimeUnit.SECONDS);
        assertThat(reply).isInstanceOf(Reply.Accepted.class);
        assertThat(first.awaitIdle(Duration.ofSeconds(60)).get(70, TimeUnit.SECONDS)).isTrue();
        for (ClusterNode node : nodes) {
            CompletableFuture<Route> started = new CompletableFuture<>();
            node.subscribeRoutes(
                    routes ->
                            routes.stream()
                                    .filter(route -> route.role() == Route.Role.STARTED)
                                    .forEach(started::complete));
            assertThat(started.get(60, TimeUnit.SECONDS))
                    .extracting(Route::resource, Route::address)
                    .containsExactly("d1", "127.0.0.1");
        }
        for (ClusterNode node : nodes) {
            assertThat(node.stop(Duration.ofSeconds(60)))
                    .as("%s%n%s", node.self(), eventLog(nodes))
                    .isTrue();
        }
    }

    @Test
    void rollingUpgrade_raisesTheVersionAtTheLastNode_andAnOldBuildCannotReturn() throws Exception {
        VersionRange old = VersionRange.SUPPORTED;
        VersionRange next = new VersionRange(old.lowest(), old.highest() + 1);
        List<ClusterNode> nodes = new ArrayList<>();
        for (Member member : setUp(3, Instant.now())) {
            nodes.add(start(member.name(), member.name().equals("node3") ? old : next));
        }
        ClusterNode first = nodes.getFirst();
        await(first, state -> state.clusterVersion().announced().size() == 3);
        assertThat(first.state().clusterVersion().number()).isEqualTo(old.highest());

        assertThat(nodes.get(2).stop(Duration.ofSeconds(60))).isTrue();
        ClusterNode upgraded = start("node3", next);
        await(upgraded, state -> state.clusterVersion().number() == next.highest());

        assertThat(upgraded.stop(Duration.ofSeconds(60))).isTrue();
        assertThat(refusalToStart("node3", old))
                .contains("the cluster has version " + next.highest(), "upgrade Aplomb");
        assertThat(set(first, currentState(first), Map.of())).isInstanceOf(Reply.Accepted.class);
        for (ClusterNode node : nodes.subList(0, 2).reversed()) {
            node.stop(Duration.ofSeconds(1)); // the last one has no majority
        }
    }

    private ClusterNode start(String name, VersionRange versions) throws IOException {
        return new SupervisedNode(
                directory.resolve(name),
                NodeSettings.defaults(Path.of("aplomb")).withVersions(versions));
    }

    /**
     * Returns why a node fails to start, whether it finds the cause in its snapshot or in the log.
     */
    private String refusalToStart(String name, VersionRange versions) throws Exception {
        ClusterNode node;
        try {
            node = start(name, versions);
        } catch (IOException refused) {
            return String.valueOf(refused.getMessage());
        }
        try {
            Polling.await(
                    "the refusal",
                    () -> node.view().lackOfQuorum().orElse("").contains("version"),
                    () -> node.view().toString());
            return node.view().lackOfQuorum().orElseThrow();
        } finally {
            node.stop(Duration.ZERO);
        }
    }

    @Test
    void leaseAndWatchdogProperties_areAppliedToTheRunningNode() throws Exception {
        ClusterNode node = started(1).getFirst();
        ClusterState before = currentState(node);
        Path dog = Files.createFile(directory.resolve("dog"));
        set(node, before, Map.of("watchdog-device", dog.toString(), "lease-time", "3s"));

        await(node, state -> "true".equals(state.property("have-watchdog")));
        assertThat(Watchdogs.isFed(node.state(), "node1")).isTrue();
        assertThat(directory.resolve("node1/lease")).hasContent("3000");
        Reply refused = set(node, before, Map.of("beat-interval", "100ms", "beat-silence", "5s"));

        assertThat(((Reply.Refused) refused).reason()).contains("lease-time (2500ms)");
        set(node, before, Map.of());
        await(node, state -> "false".equals(state.property("have-watchdog")));
        assertThat(Files.readString(dog)).matches("\\.+V");
        assertThat(node.stop(Duration.ofSeconds(60))).isTrue();
    }

    @Test
    void lostMajority_isRecoveredFrom_andAReturningNodeRegainsItsVote() throws Exception {
        List<ClusterNode> nodes = started(3);
        ClusterState before = currentState(nodes.getFirst());
        set(nodes.getFirst(), before, Map.of("stonith-enabled", "false"));
        for (ClusterNode node : nodes.reversed()) {
            // Without a majority the stop may not be graceful, as in a cluster that has fallen
            // apart.
            node.stop(Duration.ofSeconds(2));
        }
        LiveNodeFactory machines = new LiveNodeFactory(NodeSettings.defaults(Path.of("aplomb")));
        Path state = directory.resolve("node1");
        List<Member> members = before.membership().members();
        assertThatThrownBy(() -> machines.recover(state, before.membership()))
                .hasMessageContaining("3 of 3 voters are a majority");

        List<Member> left = List.of(members.getFirst());
        machines.recover(state, with(before.membership(), left));
        ClusterNode alone = machines.start(state);
        await(alone, now -> now.membership().generation() > 1);
        await(alone, now -> now.isUp("node1"));
        assertThat(alone.state().property("stonith-enabled")).isEqualTo("false");
        assertThat(alone.state().membership().members())
                .extracting(Member::name)
                .containsExactly("node1");
        assertThat(alone.stop(Duration.ofSeconds(60))).isTrue();
    }

    @Test
    void survivor_ofARecovery_reinitializesAutomatically() throws Exception {
        List<ClusterNode> nodes = started(4);
        ClusterState before = currentState(nodes.getFirst());
        for (ClusterNode node : nodes.reversed()) {
            node.stop(Duration.ofSeconds(2));
        }
        LiveNodeFactory machines = new LiveNodeFactory(NodeSettings.defaults(Path.of("aplomb")));
        List<Member> left = before.membership().members().subList(0, 2);
        machines.recover(directory.resolve("node1"), with(before.membership(), left));
        ClusterNode first = machines.start(directory.resolve("node1"));
        await(first, now -> now.membership().generation() > 1 && now.isUp("node1"));
        ClusterNode second = machines.start(directory.resolve("node2"));

        await(first, now -> now.membership().voters() == 2 && now.isUp("node2"));
        await(second, now -> now.membership().voters() == 2 && now.isUp("node2"));
        assertThat(second.stop(Duration.ofSeconds(60))).isTrue();
        first.stop(Duration.ofSeconds(2));
    }

    @Test
    void expiredCertificates_areRenewedAtStartup() throws Exception {
        List<ClusterNode> nodes = started(2, Instant.now().minus(Duration.ofDays(3 * 365)));

        assertThat(currentState(nodes.getFirst()).membership().members()).hasSize(2);
        for (String name : List.of("node1", "node2")) {
            assertThat(
                            ClusterIdentity.load(directory.resolve(name))
                                    .orElseThrow()
                                    .certificate()
                                    .getNotAfter()
                                    .toInstant())
                    .isAfter(Instant.now());
        }
        for (ClusterNode node : nodes.reversed()) {
            node.stop(Duration.ofSeconds(2));
        }
    }

    @Test
    void node_whoseStoreDoesNotStart_isDownForTheOthers() throws Exception {
        Member member = setUp(1, Instant.now()).getFirst();
        InetAddress here = InetAddress.getLoopbackAddress();
        try (ServerSocket _ = new ServerSocket(member.storePort(), 1, here)) {
            assertThatThrownBy(() -> start("node1")).isInstanceOf(IOException.class);
        }
        try (ServerSocket free = new ServerSocket(member.linkPort(), 1, here)) {
            assertThat(free.isBound()).isTrue();
        }
        ClusterNode node = start("node1");
        await(node, now -> now.isUp("node1"));
        assertThat(node.stop(Duration.ofSeconds(60))).isTrue();
    }

    @Test
    void node_whoseStoreIsGone_doesNotVoteAgain() throws Exception {
        ClusterNode node = started(1).getFirst();
        currentState(node);
        assertThat(node.stop(Duration.ofSeconds(60))).isTrue();
        Path store = directory.resolve("node1/store");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(store)))
                .isEqualTo("rwx------");
        Store.wipe(store);

        assertThatThrownBy(() -> start("node1"))
                .hasMessageContaining("must not vote")
                .hasMessageContaining("cluster join MEMBER --force");
    }

    @Test
    void wipedNode_replacesItsFormerSelf_onlyAfterTheSessionHasEnded() throws Exception {
        List<ClusterNode> nodes = started(3);
        ClusterNode first = nodes.getFirst();
        await(first, now -> nodes.stream().allMatch(node -> now.isUp(node.self())));
        Membership before = first.state().membership();
        Member old = before.members().getLast();
        UUID id = UUID.randomUUID();
        Member wiped =
                new Member(
                        "node3",
                        3,
                        id + "/1",
                        old.kind(),
                        old.addresses(),
                        old.linkPort(),
                        old.storePort());
        Membership after =
                with(before, List.of(before.members().get(0), before.members().get(1), wiped));
        enrol("wiped", new NodeSubject("test", "node3", id), after);

        assertThat(SessionEnd.await(first, "node3", Duration.ZERO).orElseThrow().reason())
                .contains("aplomb cluster stop node3");
        CompletableFuture<Reply> change = first.changeMembership(before, after);
        set(first, first.state(), Map.of("stonith-enabled", "false"));
        assertThat(currentState(first).membership()).isEqualTo(before);
        assertThat(nodes.getLast().stop(Duration.ofSeconds(60))).isTrue();
        long rejoinedMs = System.currentTimeMillis();
        ClusterNode rejoined = start("wiped");

        assertThat(change.get(120, TimeUnit.SECONDS)).isInstanceOf(Reply.Accepted.class);
        await(rejoined, now -> now.isUp("node3") && now.membership().equals(after));
        assertThat(rejoined.view().events()).allMatch(event -> event.atMs() >= rejoinedMs);
        assertThat(nodes.get(1).stop(Duration.ofSeconds(60))).isTrue();
        assertThat(currentState(first).isUp("node3")).as("the new node votes").isTrue();
        for (ClusterNode node : List.of(rejoined, first)) {
            node.stop(Duration.ofSeconds(2));
        }
    }

    @Test
    void member_thatWasOnlyCommitted_isAddedToTheStoreByTheLeader() throws Exception {
        List<ClusterNode> nodes = started(2);
        ClusterNode first = nodes.getFirst();
        await(first, now -> now.isUp("node1") && now.isUp("node2"));
        Membership before = first.state().membership();
        UUID id = UUID.randomUUID();
        List<Member> members = new ArrayList<>(before.members());
        members.add(
                new Member(
                        "node3",
                        3,
                        id + "/1",
                        Member.Kind.WITNESS,
                        List.of("127.0.0.1"),
                        Ports.free(),
                        Ports.free()));
        Membership after = with(before, members);
        enrol("node3", new NodeSubject("test", "node3", id), after);
        ClusterNode witness = start("node3");

        assertThat(
                        first.submit(new Command.ChangeMembership(before, after))
                                .get(60, TimeUnit.SECONDS))
                .isInstanceOf(Reply.Accepted.class);

        await(witness, now -> now.isUp("node3"));
        for (ClusterNode node : List.of(witness, nodes.getLast(), first)) {
            node.stop(Duration.ofSeconds(2));
        }
    }

    @Test
    void node_thatCrashedWhileContinuingAlone_continuesAlone() throws Exception {
        List<ClusterNode> nodes = started(2);
        ClusterNode survivor = nodes.getFirst();
        await(survivor, now -> now.isUp("node1") && now.isUp("node2"));
        Membership both = currentState(survivor).membership();
        nodes.getLast().stop(Duration.ofSeconds(2));
        await(survivor, now -> now.membership().generation() > 1 && now.isUp("node1"));
        assertThat(survivor.stop(Duration.ofSeconds(60))).isTrue();
        // Simulate a crash between the store's new generation and the update of this file.
        new NodeFiles(directory.resolve("node1")).write(both);

        ClusterNode node = start("node1");

        await(node, now -> now.membership().generation() > 1 && now.membership().voters() == 1);
        assertThat(node.stop(Duration.ofSeconds(60))).isTrue();
    }

    @Test
    void oneOfTwoNodes_thatStopsAndReturns_keepsItsAttributes() throws Exception {
        List<ClusterNode> nodes = started(2);
        ClusterNode survivor = nodes.getFirst();
        await(survivor, now -> now.isUp("node1") && now.isUp("node2"));
        Element pair = element("nvpair", Map.of("id", "m", "name", "maintenance", "value", "true"));
        Element attributes = element("instance_attributes", Map.of("id", "attributes"), pair);
        Element configuration = currentState(survivor).configuration();
        Element before =
                configuration
                        .childOrEmpty("nodes")
                        .withChanged(
                                node -> "node2".equals(node.attribute("uname")),
                                attributes,
                                node -> node.withChild(attributes));
        Element changed = configuration.withChanged(each -> each.is("nodes"), before, _ -> before);
        survivor.submit(new Command.ReplaceConfiguration(changed, null, "test", "", 0))
                .get(60, TimeUnit.SECONDS);
        assertThat(nodes.getLast().stop(Duration.ofSeconds(60))).isTrue();
        await(survivor, now -> now.membership().voters() == 1);

        ClusterNode returned =
                new SupervisedNode(
                        directory.resolve("node2"),
                        NodeSettings.defaults(Path.of("aplomb")),
                        supersededDuringTheFirstStart());
        await(survivor, now -> now.membership().voters() == 2 && now.isUp("node2"));

        Element after = currentState(survivor).configuration().childOrEmpty("nodes");
        returned.stop(Duration.ofSeconds(60));
        survivor.stop(Duration.ofSeconds(60));
        assertThat(after.children("node").getLast().children("instance_attributes")).hasSize(1);
    }

    /** Delays the end of the first start until the node has begun to reinitialize. */
    private static SupervisedNode.Starter supersededDuringTheFirstStart() {
        CompletableFuture<Long> begun = new CompletableFuture<>();
        CompletableFuture<Long> ended = new CompletableFuture<>();
        return (state, settings, superseded) -> {
            Consumer<Long> first = begun::complete;
            LiveNode node =
                    LiveNode.start(
                            state, settings, first.andThen(superseded).andThen(ended::complete));
            begun.orTimeout(60, TimeUnit.SECONDS).join();
            // This gives it the time to go wrong. It should not end before this start does.
            ended.completeOnTimeout(0L, 200, TimeUnit.MILLISECONDS).join();
            return node;
        };
    }

    @Test
    void stop_whileTheStoreIsRebuilt_waitsForItAndClosesIt() throws Exception {
        List<ClusterNode> nodes = started(2);
        ClusterNode survivor = nodes.getFirst();
        await(survivor, now -> now.isUp("node1") && now.isUp("node2"));
        int port = survivor.state().membership().members().getFirst().storePort();
        NodeFiles files = new NodeFiles(directory.resolve("node1"));
        Polling.Probe alone = () -> files.membership().orElseThrow().generation() > 1;
        Thread leaving =
                Thread.ofVirtual().start(() -> nodes.getLast().stop(Duration.ofSeconds(60)));
        Polling.await(
                "the old store closed",
                1,
                () -> Ports.isFree(port) || alone.holds(),
                () -> eventLog(nodes));

        survivor.stop(Duration.ZERO);

        assertThat(alone.holds()).as("the new generation is on the disk").isTrue();
        assertThat(Ports.isFree(port)).as("no store listens").isTrue();
        Polling.join(leaving);
    }

    @Test
    void stop_whoseCallerIsInterrupted_leavesNothingRunning() throws Exception {
        ClusterNode node = started(1).getFirst();
        Path process = startSleeper(node);

        Thread.currentThread().interrupt();
        boolean graceful = node.stop(Duration.ofSeconds(60));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(graceful).isTrue();
        assertThat(process).doesNotExist();
    }

    @Test
    void detach_leavesTheResourceRunning_andTheNextNodeResumesTheSession() throws Exception {
        ClusterNode first = started(1).getFirst();
        Path process = startSleeper(first);
        String before = Files.readString(process);
        long session = first.state().sessionNumber("node1");
        String incarnation = incarnation(first.state());
        LiveNodeFactory machines = new LiveNodeFactory(NodeSettings.defaults(Path.of("aplomb")));

        first.detach();

        assertThat(machines.isDetached(directory.resolve("node1"))).isTrue();
        ClusterNode second = start("node1");
        await(second, now -> !incarnation(now).equals(incarnation));
        assertThat(second.awaitIdle(Duration.ofSeconds(60)).get(70, TimeUnit.SECONDS)).isTrue();
        assertThat(second.state().sessionNumber("node1")).isEqualTo(session);
        assertThat(process).hasContent(before);
        assertThat(second.stop(Duration.ofSeconds(60))).isTrue();
        assertThat(process).doesNotExist();
        assertThat(machines.isDetached(directory.resolve("node1"))).isFalse();
    }

    /** Starts a resource on node1, and returns its PID file. */
    private Path startSleeper(ClusterNode node) throws Exception {
        ClusterState state = currentState(node);
        Element sleeper =
                element(
                        "primitive",
                        Map.of("id", "sleeper", "class", "aplomb", "type", "Process"),
                        element(
                                "instance_attributes",
                                Map.of("id", "sleeper-attributes"),
                                element(
                                        "nvpair",
                                        Map.of(
                                                "id",
                                                "sleeper-command",
                                                "name",
                                                "command",
                                                "value",
                                                "sleep 600"))));
        Element configuration =
                state.configuration()
                        .withChanged(
                                child -> child.is("resources"),
                                Element.of("resources", Map.of()),
                                section -> section.withChild(sleeper));
        node.submit(new Command.ReplaceConfiguration(configuration, null, "test", "", 0))
                .get(60, TimeUnit.SECONDS);
        assertThat(node.awaitIdle(Duration.ofSeconds(60)).get(70, TimeUnit.SECONDS)).isTrue();
        Path process = directory.resolve("node1/run/aplomb-process/sleeper.pid");
        assertThat(process).exists();
        return process;
    }

    private static String incarnation(ClusterState state) {
        return Objects.requireNonNull(state.session("node1")).incarnation();
    }

    private static Membership with(Membership of, List<Member> members) {
        return new Membership(of.cluster(), of.id(), of.generation(), members);
    }

    /** Sets these properties in addition to the existing ones. */
    private static Reply set(ClusterNode node, ClusterState before, Map<String, String> properties)
            throws Exception {
        Element configuration = before.configuration();
        for (Map.Entry<String, String> each : properties.entrySet()) {
            Element pair =
                    element(
                            "nvpair",
                            Map.of(
                                    "id",
                                    each.getKey(),
                                    "name",
                                    each.getKey(),
                                    "value",
                                    each.getValue()));
            configuration =
                    configuration.withChanged(
                            child -> child.is("crm_config"),
                            Element.of("crm_config", Map.of()),
                            config ->
                                    config.withChanged(
                                            child -> child.is("cluster_property_set"),
                                            Element.of("cluster_property_set", Map.of("id", "x")),
                                            set -> set.withChild(pair)));
        }
        return node.submit(
                        new Command.ReplaceConfiguration(
                                configuration, null, "test", "properties", 0))
                .get(60, TimeUnit.SECONDS);
    }

    /** Waits for a condition. Each check waits for the store. */
    private static void await(ClusterNode node, Predicate<ClusterState> wanted) throws Exception {
        long limitNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!wanted.test(currentState(node))) {
            assertThat(System.nanoTime()).as("%s", node.view()).isLessThan(limitNs);
        }
    }

    private static String eventLog(List<ClusterNode> nodes) {
        StringBuilder eventLog = new StringBuilder();
        for (ClusterNode node : nodes) {
            eventLog.append("== ").append(node.self()).append('\n');
            for (NodeEvent event : node.view().events()) {
                eventLog.append(event).append('\n');
            }
        }
        return eventLog.toString();
    }

    /**
     * Returns the current state, retrying because a store that is being rebuilt briefly refuses
     * requests.
     */
    private static ClusterState currentState(ClusterNode node) throws Exception {
        long limitNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(100);
        while (true) {
            try {
                return node.currentState().get(60, TimeUnit.SECONDS);
            } catch (java.util.concurrent.ExecutionException notYet) {
                if (System.nanoTime() - limitNs > 0) {
                    throw notYet;
                }
            }
        }
    }
}
