package io.aplomb.storage.volume.cli;

import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.base.command.Arguments;
import io.aplomb.cluster.cli.CommandCall;
import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Member;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.time.Poll;
import io.aplomb.storage.drbd.DrbdVolume;
import io.aplomb.storage.drbd.node.DrbdClient;
import io.aplomb.storage.drbd.node.DrbdStore;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.node.ServerClient;
import io.aplomb.storage.volume.node.VolumeResources;
import io.aplomb.storage.volume.node.VolumeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One run of a subcommand of {@code aplomb volume}. Not thread-safe. */
record VolumeCall(
        ResourceSetup resources, Arguments arguments, ServerClient peers, VolumeStore store)
        implements CommandCall {

    /** Long work is asked less often, because each question costs the servers time. */
    private static final long MIN_PAUSE_MS = 250;

    /** Gluster builds file names from brick paths, and the cluster's commands split at spaces. */
    private static final Pattern DIRECTORY = Pattern.compile("(/(?!\\.\\.?(/|$))[\\w.+-]+)+/?");

    static String directory(String text) throws CommandFailure {
        if (!DIRECTORY.matcher(text).matches()) {
            throw CommandFailure.because(
                    "'%s' is not an absolute path of letters, digits, '.', '_', '+' and '-'"
                            .formatted(text));
        }
        return Path.of(text).toString();
    }

    /** Returns the nodes in a list, which must be different, online and able to run resources. */
    List<String> nodes(String list) throws CommandFailure {
        List<String> names = List.of(list.split(",", -1));
        for (String name : names) {
            if (!member(name).runsResources()) {
                throw CommandFailure.because(
                        name + " is a witness, which can only hold an arbiter");
            }
        }
        if (Set.copyOf(names).size() != names.size()) {
            throw CommandFailure.because("'%s' names a node twice".formatted(list));
        }
        return names;
    }

    /** Returns a member of the cluster, which must be online. */
    Member member(String name) throws CommandFailure {
        List<String> names = state().membership().members().stream().map(Member::name).toList();
        Member member =
                state().membership()
                        .find(name)
                        .orElseThrow(() ->
                                CommandFailure.noSuch("node", name, names, "see: aplomb status"));
        if (!state().isUp(name)) {
            throw CommandFailure.because(name + " is offline");
        }
        return member;
    }

    List<String> onlineNodes() {
        return state().membership().members().stream()
                .map(Member::name)
                .filter(state()::isUp)
                .toList();
    }

    ClusterState state() {
        return store.node().state();
    }

    VolumeResources configured() {
        return new VolumeResources(state());
    }

    DrbdStore drbd() {
        return new DrbdStore(store.node());
    }

    /** Returns the client for a node's copy of a DRBD volume. */
    DrbdClient drbd(String node, String name) {
        return new DrbdClient(peers.transport(), node, name);
    }

    /** Returns the names of the volumes of both engines. */
    List<String> names() {
        return Stream.concat(
                        store.all().stream().map(Volume::name),
                        drbd().all().stream().map(DrbdVolume::name))
                .sorted()
                .toList();
    }

    VolumeStatus status(String name) throws CommandFailure {
        Optional<DrbdVolume> mirrored = drbd().find(name);
        return mirrored.isPresent() ? drbd().status(mirrored.get()) : store.status(observe(name));
    }

    Volume volume(String name) throws CommandFailure {
        Optional<Volume> volume = store.find(name);
        if (volume.isEmpty()) {
            throw CommandFailure.noSuch(
                    "volume", name, names(), "see: aplomb volume create, aplomb volume adopt");
        }
        return volume.get();
    }

    /** Returns a volume with reports that its servers make now. */
    Volume observe(String name) throws CommandFailure {
        return peers.observe(volume(name), state()::isUp);
    }

    /** Returns a volume whose bricks are all online. */
    Volume whole(String name) throws CommandFailure {
        Volume volume = observe(name);
        requireOnline(volume, volume.definition().bricks());
        return volume;
    }

    static void requireOnline(Volume volume, List<Brick> bricks) throws CommandFailure {
        for (Brick brick : bricks) {
            if (!volume.report(brick).isOnline()) {
                throw CommandFailure.because(
                        "the brick %s:%s is not online".formatted(volume.node(brick), brick.path()),
                        "  see: aplomb volume status " + volume.name());
            }
        }
    }

    /** Returns the command on a server of a volume whose nodes are all online. */
    Gluster gluster(Volume volume) {
        return peers.gluster(volume.nodes().getFirst());
    }

    /** Runs a pcs command, whose arguments are separated by spaces. */
    void pcs(String line) throws CommandFailure, InterruptedException {
        resources.run(line.split(" ", -1));
    }

    /** Runs pcs commands that only change the configuration, and commits them together. */
    void pcsAtOnce(String... lines) throws CommandFailure, InterruptedException {
        resources.runAtOnce(Stream.of(lines).map(line -> List.of(line.split(" ", -1))).toList());
    }

    /** Prints the state in which a command has left a volume, and returns the exit code 0. */
    int finish(String name) throws CommandFailure {
        VolumeStatus status = status(name);
        return print(status, VolumeText.text(status));
    }

    /** Waits until the cluster has started and stopped what its configuration asks for. */
    void awaitIdle() throws CommandFailure, IOException, InterruptedException {
        await(
                ClientResources.LIMIT,
                () ->
                        LiveCluster.await(store.node().awaitIdle(INTERVAL))
                                ? Optional.empty()
                                : Optional.of("waiting for resources to start or stop"));
    }

    /**
     * Waits for some work, and prints its progress meanwhile.
     *
     * @param remaining returns what remains to be done, or nothing once it is finished
     */
    void await(Duration limit, Query<Optional<String>> remaining)
            throws CommandFailure, IOException, InterruptedException {
        List<String> left = new ArrayList<>();
        Query<Boolean> finished =
                () -> {
                    left.clear();
                    remaining.get().ifPresent(left::add);
                    return left.isEmpty();
                };
        Poll poll = new Poll(limit, MIN_PAUSE_MS, INTERVAL.toMillis());
        if (!await(poll, finished, () -> List.copyOf(left))) {
            throw CommandFailure.because(
                    "not finished after %d s: %s".formatted(limit.toSeconds(), left.getFirst()),
                    "  see: aplomb status");
        }
    }
}
