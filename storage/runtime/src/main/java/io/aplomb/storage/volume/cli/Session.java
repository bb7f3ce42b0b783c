package io.aplomb.storage.volume.cli;

import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.base.Suggestions;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Member;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.drbd.DrbdVolume;
import io.aplomb.storage.drbd.node.DrbdClient;
import io.aplomb.storage.drbd.node.DrbdStore;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.VolumeEngine;
import io.aplomb.storage.volume.node.ServerClient;
import io.aplomb.storage.volume.node.VolumeResources;
import io.aplomb.storage.volume.node.VolumeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One run of a subcommand of {@code aplomb volume}. Not thread-safe. */
final class Session {
    private static final String JSON = "--json";

    private static final long POLL_MS = 250;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    /** Gluster builds file names from brick paths, and the cluster's commands split at spaces. */
    private static final Pattern DIRECTORY = Pattern.compile("(/(?!\\.\\.?(/|$))[\\w.+-]+)+/?");

    private final ToolCall call;
    private final ServerClient peers;
    private final Tool pcs;
    private final VolumeStore store;
    private Arguments arguments = new Arguments(List.of(), Map.of());

    Session(ToolCall call, ServerClient peers, Tool pcs)
            throws CommandFailure, InterruptedException {
        this.call = call;
        this.peers = peers;
        this.pcs = pcs;
        ClusterState _ = call.cluster().committedState(); // lets this node catch up
        this.store = new VolumeStore(call.cluster().node());
    }

    /**
     * Parses the arguments after the subcommand, and returns the operands.
     *
     * @param operands their names, of which those in brackets are optional
     */
    List<String> parse(List<String> operands, Set<String> flags, Set<String> valued)
            throws CommandFailure {
        Set<String> allFlags = new HashSet<>(flags);
        allFlags.add(JSON);
        List<String> line = call.arguments();
        arguments = Arguments.of(line.subList(1, line.size()), allFlags, valued);
        int count = arguments.operands().size();
        if (count > operands.size()
                || count < operands.stream().filter(each -> !each.startsWith("[")).count()) {
            throw CommandFailure.because(
                    "expected: aplomb volume %s %s"
                            .formatted(line.getFirst(), String.join(" ", operands)));
        }
        return arguments.operands();
    }

    Arguments arguments() {
        return arguments;
    }

    String required(String option) throws CommandFailure {
        return arguments
                .value(option)
                .orElseThrow(() -> CommandFailure.because(option + " is required"));
    }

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
                        .orElseThrow(
                                () ->
                                        CommandFailure.because(
                                                "there is no node '%s'".formatted(name),
                                                "  " + Suggestions.advice(name, names)));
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

    VolumeResources resources() {
        return new VolumeResources(state());
    }

    VolumeStore store() {
        return store;
    }

    ServerClient peers() {
        return peers;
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

    /** Returns whether the arguments ask for DRBD, or name a volume of that engine. */
    boolean concernsDrbd() {
        List<String> line = call.arguments();
        String engine = VolumeEngine.DRBD.label();
        return line.contains("--engine=" + engine)
                || Collections.indexOfSubList(line, List.of("--engine", engine)) >= 0
                || line.stream()
                        .skip(1)
                        .filter(each -> !each.startsWith("-"))
                        .findFirst()
                        .flatMap(drbd()::find)
                        .isPresent();
    }

    Volume volume(String name) throws CommandFailure {
        Optional<Volume> volume = store.find(name);
        if (volume.isEmpty()) {
            List<String> names = names();
            throw CommandFailure.because(
                    "there is no volume '%s'".formatted(name),
                    names.isEmpty()
                            ? "  see: aplomb volume create, aplomb volume adopt"
                            : "  " + Suggestions.advice(name, names));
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
        for (Brick brick : volume.definition().bricks()) {
            if (!volume.report(brick).isOnline()) {
                throw CommandFailure.because(
                        "the brick %s:%s is not online".formatted(volume.node(brick), brick.path()),
                        "  see: aplomb volume status " + name);
            }
        }
        return volume;
    }

    /** Returns the command on a server of a volume whose nodes are all online. */
    Gluster gluster(Volume volume) {
        return peers.gluster(volume.nodes().getFirst());
    }

    /** Runs a pcs command, whose arguments are separated by spaces. */
    void pcs(String line) throws CommandFailure, InterruptedException {
        new ResourceSetup(call, pcs).run(line.split(" ", -1));
    }

    /** Runs pcs commands that only change the configuration, and commits them together. */
    void pcsAtOnce(String... lines) throws CommandFailure, InterruptedException {
        new ResourceSetup(call, pcs)
                .runAtOnce(Stream.of(lines).map(line -> List.of(line.split(" ", -1))).toList());
    }

    /** Prints a line of progress. It goes to standard error, which leaves the output to JSON. */
    void progress(String line) {
        call.warn(List.of(line));
    }

    /** Prints a result, and returns the exit code 0. */
    int print(Object value, String text) {
        call.print(arguments.has(JSON) ? PlatformJson.write(value) + "\n" : text);
        return 0;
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
                        LiveCluster.await(store.node().awaitIdle(PROGRESS_INTERVAL))
                                ? Optional.empty()
                                : Optional.of("waiting for resources to start or stop"));
    }

    /** Work that a command waits for. */
    interface Work {
        /** Returns what remains to be done, or nothing once it is finished. */
        Optional<String> remaining() throws CommandFailure, IOException, InterruptedException;
    }

    /** Waits for some work, and prints its progress meanwhile. */
    void await(Duration limit, Work work) throws CommandFailure, IOException, InterruptedException {
        long startNs = System.nanoTime();
        long reportedNs = startNs;
        String reported = "";
        for (Optional<String> left = work.remaining(); left.isPresent(); left = work.remaining()) {
            long elapsedNs = System.nanoTime() - startNs;
            if (elapsedNs > limit.toNanos()) {
                throw CommandFailure.because(
                        "not finished after %d s: %s".formatted(limit.toSeconds(), left.get()),
                        "  see: aplomb status");
            }
            if (System.nanoTime() - reportedNs > PROGRESS_INTERVAL.toNanos()
                    && !left.get().equals(reported)) {
                reported = left.get();
                reportedNs = System.nanoTime();
                progress(reported);
            }
            // Long work is asked less often, because each question costs the servers time.
            Thread.sleep(
                    Math.clamp(
                            TimeUnit.NANOSECONDS.toMillis(elapsedNs) / 10,
                            POLL_MS,
                            PROGRESS_INTERVAL.toMillis()));
        }
    }
}
