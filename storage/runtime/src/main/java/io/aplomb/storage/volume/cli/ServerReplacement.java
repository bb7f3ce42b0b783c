package io.aplomb.storage.volume.cli;

import io.aplomb.cluster.controller.Member;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.time.Poll;
import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Definition;
import io.aplomb.storage.volume.Filling;
import io.aplomb.storage.volume.HealProgress;
import io.aplomb.storage.volume.Safety;
import io.aplomb.storage.volume.ServerChange;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A {@link ServerChange}. Clients keep reading and writing meanwhile. Gluster has a different way
 * for each case:
 *
 * <ul>
 *   <li>At the same address, the new glusterd takes the former one's UUID, because a pool has only
 *       one server for each address. Its bricks are then reset, as after the loss of a disk.
 *   <li>At another address, it joins the pool, and each brick is replaced.
 *   <li>To exchange a copy for an arbiter or the reverse, one brick is removed, and one is added.
 *   <li>A volume of one brick grows by one brick at a time. Only the second interrupts the clients.
 * </ul>
 */
record ServerReplacement(VolumeCall call, String name, ServerChange change) {
    /** The time for which the heals between the remaining bricks may make no progress. */
    private static final Duration STALL_LIMIT = Duration.ofMinutes(1);

    private static final long PAUSE_MS = 2_000;

    /** By default, two bricks need no quorum, and could diverge. */
    private static final Map<String, String> QUORUM = Map.of("cluster.quorum-type", "auto");

    /**
     * A reason not to give up a node's bricks yet.
     *
     * @param files the number of files that a remaining copy has yet to receive; 0 if a brick is
     *     offline
     */
    private record Objection(String text, long files) {}

    /** Waits for the heals between the other bricks for as long as they advance. */
    static void requireCompleteWithout(VolumeCall call, String name, String node)
            throws CommandFailure, IOException, InterruptedException {
        HealProgress heals = new HealProgress();
        AtomicLong copies = new AtomicLong();
        Poll stall = new Poll(STALL_LIMIT, PAUSE_MS);
        call.await(
                HealCommands.HEAL_LIMIT,
                () -> {
                    Optional<Objection> found = objection(call, name, node);
                    if (found.isEmpty()) {
                        return Optional.empty();
                    }
                    Objection objection = found.get();
                    if (objection.files() > 0) {
                        heals.observe(objection.files(), SystemClock.nowMs());
                    }
                    stall.progress(heals.position() + " " + copies.get());
                    if (!stall.pause()) {
                        if (objection.files() == 0 || !isCopying(call, name, node)) {
                            throw CommandFailure.because(
                                    objection.text(), "  see: aplomb volume status " + name);
                        }
                        copies.incrementAndGet();
                    }
                    return Optional.of(
                            objection.files() == 0
                                    ? objection.text()
                                    : heals.describe(SystemClock.nowMs()));
                });
    }

    /** Returns whether Gluster is copying a file. The count does not fall during a large one. */
    private static boolean isCopying(VolumeCall call, String name, String node)
            throws CommandFailure, InterruptedException {
        String server =
                call.volume(name).nodes().stream()
                        .filter(each -> !each.equals(node))
                        .findFirst()
                        .orElse(node);
        try {
            return call.peers()
                    .gluster(server)
                    .run("volume", "heal", name, "info", "summary")
                    .isHealing();
        } catch (IOException _) {
            return false; // the objection says more than this failure
        }
    }

    /**
     * A write needs two bricks, so one that remains knows of each write that another has missed.
     */
    private static Optional<Objection> objection(VolumeCall call, String name, String node)
            throws CommandFailure, IOException {
        Volume volume = call.observe(name);
        Optional<String> offline = Safety.objectionToRemoval(volume, node);
        if (offline.isPresent()) {
            return Optional.of(new Objection(offline.get(), 0));
        }
        for (Brick leaving : volume.bricksOn(node)) {
            List<Brick> others = new ArrayList<>(volume.definition().setOf(leaving));
            others.remove(leaving);
            for (Brick copy : others.stream().filter(each -> !each.arbiter()).toList()) {
                for (Brick source : others) {
                    long files =
                            source.equals(copy)
                                    ? 0
                                    : call.peers().countChangesFor(volume, source, copy);
                    if (files > 0) {
                        return Optional.of(
                                new Objection(
                                        "%s has missed some changes, so %s may have the only good copy of these files"
                                                .formatted(volume.node(copy), node),
                                        files));
                    }
                }
            }
        }
        return Optional.empty();
    }

    void run() throws CommandFailure, IOException, InterruptedException {
        Member member = call.member(change.node());
        if (change.isAddition()) {
            ensureSecondCopy();
        }
        Volume volume = current();
        List<Brick> bricks =
                Stream.of(change.former(), change.node())
                        .distinct()
                        .flatMap(each -> volume.bricksOn(each).stream())
                        .toList();
        if (bricks.isEmpty() || bricks.getFirst().arbiter() == member.runsResources()) {
            exchange(volume, bricks, member);
        } else {
            for (Brick each : bricks) {
                if (each.host().equals(member.addresses().getFirst())) {
                    refill(each);
                } else {
                    replace(each);
                }
            }
        }
        detachFormerServers();
        HealCommands.awaitFilled(call, name);
        call.await(ClientResources.LIMIT, this::offlineBrick);
        HealCommands.awaitHealed(call, name);
        recordNames();
    }

    /**
     * Lets later bricks be filled directly. Gluster sets this option only for a volume that begins
     * with several copies, and accepts it only while no heal is pending.
     */
    private void recordNames() throws CommandFailure, InterruptedException {
        if (!call.volume(name).definition().options().containsKey(Filling.NAME_RECORDS)) {
            try {
                gluster().recordNames(name);
            } catch (IOException refused) {
                call.progress(
                        "Warning: a new brick will be filled slowly: " + refused.getMessage());
            }
        }
    }

    /**
     * Gives a volume of one brick a second one, or finishes that. The mounts stop meanwhile,
     * because a client that still has the former definition would write to the first brick without
     * recording that the second lacks the change.
     */
    private void ensureSecondCopy() throws CommandFailure, IOException, InterruptedException {
        int replicas = current().definition().replicas();
        if (replicas > 2) {
            return;
        }
        List<String> clients = ClientResources.of(call, name);
        boolean needsQuorum = false;
        try {
            if (replicas == 1) {
                NewBricks second = new NewBricks(call, name);
                second.addCopies(List.of(change.node()), change.disk(), change.rootDisk());
                prepare(second);
                call.progress("unmounting the volume, to add a brick on " + change.node());
                for (String resource : clients) {
                    call.pcs("resource disable %s-clone --wait".formatted(resource));
                }
                gluster().change("add-brick", name, second.arguments("replica", "2"));
            }
            gluster().set(name, QUORUM);
            needsQuorum = true;
            current();
        } finally {
            // Two bricks without a quorum could diverge, so the mounts then wait for a repetition.
            if (needsQuorum || gluster().definition(name).replicas() == 1) {
                for (String resource : clients) {
                    call.pcs("resource enable %s-clone".formatted(resource));
                }
            }
        }
    }

    /** Returns the nodes that keep their bricks. */
    private List<String> others() throws CommandFailure {
        return call.volume(name).nodes().stream()
                .filter(each -> !each.equals(change.former()) && !each.equals(change.node()))
                .toList();
    }

    private Gluster gluster() throws CommandFailure {
        return call.peers().gluster(others().getFirst());
    }

    /** Returns the volume, once the cluster has Gluster's latest definition. */
    private Volume current() throws CommandFailure, IOException, InterruptedException {
        List<Brick> bricks = gluster().definition(name).bricks();
        call.await(
                ClientResources.LIMIT,
                () ->
                        Optional.of("waiting for the definition of the volume")
                                .filter(_ ->
                                        !call.store()
                                                .find(name)
                                                .map(each -> each.definition().bricks())
                                                .equals(Optional.of(bricks))));
        return call.observe(name);
    }

    private void refill(Brick brick) throws CommandFailure, IOException, InterruptedException {
        String node = change.node();
        if (!call.peers().tlsStatus(node).id().equals(brick.server())) {
            requireCompleteWithout(call, name, change.former());
            call.progress("giving %s the identity of the former server".formatted(node));
            if (call.volume(name).hasManagementTls()) {
                call.peers().enableTls(node);
            }
            call.peers().assumeIdentity(node, brick.server(), peersOf(brick));
        }
        call.store().update(name, known -> known.withServers(Map.of(brick.server(), node)));
        NewBricks.awaitPool(call, call.volume(name).withoutFormerServers().servers());
        call.await(
                ClientResources.LIMIT,
                () ->
                        call.peers().find(node, name).isPresent()
                                ? Optional.empty()
                                : Optional.of(
                                        "waiting for %s to learn of the volume".formatted(node)));
        Volume volume = call.observe(name);
        if (volume.report(brick).state().lacksDisk() && !volume.report(brick).isFilling()) {
            requireCompleteWithout(call, name, node);
            if (volume.bricksOn(node).stream()
                    .allMatch(each -> volume.report(each).state().lacksDisk())) {
                // A glusterd that has just fetched the volume takes its own brick for a new one.
                call.peers()
                        .createEmptyBrick(
                                node, brick.path(), !brick.arbiter() && !change.rootDisk());
                call.peers().restart(node);
                NewBricks.awaitPool(call, volume.withoutFormerServers().servers());
            }
            HealCommands.reset(call, volume, brick, change.rootDisk());
        }
    }

    /** Returns the hosts of the pool's other servers, by UUID. */
    private Map<String, String> peersOf(Brick brick) throws CommandFailure, IOException {
        Map<String, String> hosts =
                new HashMap<>(call.peers().tlsStatus(others().getFirst()).peers());
        call.volume(name)
                .definition()
                .bricks()
                .forEach(each -> hosts.put(each.server(), each.host()));
        hosts.remove(brick.server());
        return hosts;
    }

    private void replace(Brick brick) throws CommandFailure, IOException, InterruptedException {
        NewBricks successor = new NewBricks(call, name);
        successor.addInPlaceOf(brick, change.node(), change.rootDisk());
        prepare(successor);
        call.progress("creating the brick %s:%s".formatted(change.node(), brick.path()));
        String target = successor.arguments().getFirst();
        gluster().change("replace-brick", name, List.of(brick.name(), target, "commit", "force"));
        fillNewBrick(each -> each.name().equals(target));
    }

    private void fillNewBrick(Predicate<Brick> added)
            throws CommandFailure, IOException, InterruptedException {
        Volume volume = current();
        for (Brick brick : volume.bricksOn(change.node()).stream().filter(added).toList()) {
            HealCommands.fill(call, volume, brick);
        }
    }

    /** Without bricks to give up, it finishes an exchange that was interrupted. */
    private void exchange(Volume volume, List<Brick> bricks, Member member)
            throws CommandFailure, IOException, InterruptedException {
        Definition definition = volume.definition();
        if (definition.sets().size() > 1 || definition.replicas() - bricks.size() != 2) {
            throw CommandFailure.because(
                    "only in a volume of one set of three bricks can a copy and an arbiter be exchanged");
        }
        NewBricks successor = new NewBricks(call, name);
        if (member.runsResources()) {
            successor.addCopies(List.of(member.name()), change.disk(), change.rootDisk());
        } else {
            successor.addArbiter(member.name(), 1, others());
        }
        prepare(successor);
        for (Brick each : bricks) {
            call.progress("removing the brick %s:%s".formatted(volume.node(each), each.path()));
            gluster().set(name, QUORUM);
            gluster().change("remove-brick", name, List.of("replica", "2", each.name(), "force"));
        }
        call.progress("adding a brick on " + member.name());
        gluster()
                .change(
                        "add-brick",
                        name,
                        member.runsResources()
                                ? successor.arguments("replica", "3")
                                : successor.arguments("replica", "3", "arbiter", "1"));
        fillNewBrick(_ -> true);
    }

    private void prepare(NewBricks successor)
            throws CommandFailure, IOException, InterruptedException {
        ClientResources.refuse(successor.check());
        requireCompleteWithout(call, name, change.former());
        Map<String, String> servers =
                successor.formPool(others(), call.volume(name).hasManagementTls());
        call.store().update(name, known -> known.withServers(servers));
    }

    /** Takes the servers out of the pool that have lost their last brick of any volume. */
    private void detachFormerServers() throws CommandFailure, IOException, InterruptedException {
        Map<String, String> hosts =
                new HashMap<>(call.peers().tlsStatus(others().getFirst()).peers());
        hosts.keySet().retainAll(call.volume(name).servers().keySet());
        gluster().run("volume", "info").volumes().values().stream()
                .flatMap(each -> each.bricks().stream())
                .forEach(each -> hosts.remove(each.server()));
        for (String host : hosts.values()) {
            gluster().run("peer", "detach", host, "force");
        }
        call.store().update(name, Volume::withoutFormerServers);
    }

    private Optional<String> offlineBrick() throws CommandFailure {
        Volume volume = call.observe(name);
        return volume.definition().bricks().stream()
                .filter(each -> !volume.report(each).isOnline())
                .map(each -> "waiting for the brick on " + volume.node(each))
                .findFirst();
    }
}
