package io.aplomb.storage.rsync;

import io.aplomb.base.Suggestions;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.storage.mirror.End;
import io.aplomb.storage.mirror.Mark;
import io.aplomb.storage.mirror.Mirror;
import io.aplomb.storage.mirror.MirrorChange;
import io.aplomb.storage.mirror.MirrorEvent;
import io.aplomb.storage.mirror.MirrorOption;
import io.aplomb.storage.mirror.MirrorPhase;
import io.aplomb.storage.mirror.MirrorSettings;
import io.aplomb.storage.mirror.MirrorSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The subcommands that define a mirror. They examine every node before they change anything. */
final class SetupCommands {

    private SetupCommands() {}

    static int create(MirrorCall call) throws CommandFailure, IOException, InterruptedException {
        String name = call.operand(0);
        call.resources().requireFreeName(name);
        Map<String, String> options = new HashMap<>();
        for (MirrorOption option : MirrorOption.values()) {
            call.arguments()
                    .value("--" + option.label())
                    .ifPresent(value -> options.put(option.label(), value));
        }
        MirrorSettings settings = new MirrorSettings(name, UUID.randomUUID().toString(), options);
        check(settings);
        Mirror mirror =
                Mirror.create(
                        settings,
                        end(1, call.operand(1)),
                        end(2, call.operand(2)),
                        System.currentTimeMillis());
        if (!Collections.disjoint(mirror.source().nodes(), mirror.target().nodes())) {
            throw CommandFailure.because("a node cannot be part of both the source and the target");
        }
        call.resources().requireOnline(mirror.nodes());
        requireNoOverlap(call, mirror);
        boolean _ = hasFiles(call, mirror.source());
        confirmIfNotEmpty(call, mirror.target());
        writeMark(call, mirror, mirror.source());
        writeMark(call, mirror, mirror.target());
        if (!seesMark(call, mirror.source().nodes().getFirst(), mirror, mirror.source())) {
            throw CommandFailure.because("the source and the target are the same directory");
        }
        MirrorStore store = new MirrorStore(call.node(), name);
        store.create(mirror);
        call.resources()
                .createClone(name, mirror.nodes(), "aplomb:" + MirrorAgent.TYPE, "promotable");
        return awaitCopy(call, store);
    }

    /**
     * Creates this site's end of a mirror between sites, without waiting for a copy.
     *
     * @param source the other site's end, if that is the source
     */
    static void createEnd(MirrorCall call, String name, String text, Optional<MirrorSummary> source)
            throws CommandFailure, IOException, InterruptedException {
        call.resources().requireFreeName(name);
        String identity = source.map(MirrorSummary::identity).orElse(UUID.randomUUID().toString());
        MirrorSettings settings = new MirrorSettings(name, identity, Map.of());
        End remote = source.map(MirrorSummary::end).orElse(new End(2, List.of(), ""));
        End local = end(3 - remote.number(), text);
        long nowMs = System.currentTimeMillis();
        Mirror mirror =
                (source.isPresent()
                                ? Mirror.create(settings, remote, local, nowMs)
                                : Mirror.create(settings, local, remote, nowMs))
                        .withRemoteEnd(remote.number());
        call.resources().requireOnline(local.nodes());
        requireNoOverlap(call, mirror);
        if (source.isPresent()) {
            confirmIfNotEmpty(call, local);
        } else {
            boolean _ = hasFiles(call, local);
        }
        writeMark(call, mirror, local);
        new MirrorStore(call.node(), name).create(mirror);
        call.resources().createClone(name, local.nodes(), "aplomb:" + MirrorAgent.TYPE, "clone");
    }

    static int awaitCopy(MirrorCall call, MirrorStore store)
            throws CommandFailure, IOException, InterruptedException {
        Mirror before = store.mirror();
        call.await(store, () -> !(store.mirror().phase() instanceof MirrorPhase.Rejoining));
        MirrorCall.eventSince(before, store.mirror(), MirrorEvent.Kind.DIVERGED)
                .ifPresent(event -> call.tool().warn(List.of(event.text())));
        return call.finish(store);
    }

    private static End end(int number, String text) throws CommandFailure {
        return End.parse(number, text)
                .orElseThrow(
                        () ->
                                CommandFailure.because(
                                        "'%s' is not of the form NODE[,NODE...]:DIRECTORY"
                                                .formatted(text),
                                        "  the directory is an absolute path other than /, without '..', '%' or '\\'"));
    }

    private static void check(MirrorSettings settings) throws CommandFailure {
        for (Map.Entry<String, String> each : settings.options().entrySet()) {
            Optional<MirrorOption> option = MirrorOption.of(each.getKey());
            if (option.isEmpty()) {
                List<String> labels =
                        Arrays.stream(MirrorOption.values()).map(MirrorOption::label).toList();
                throw CommandFailure.because(
                        "there is no option '%s'".formatted(each.getKey()),
                        "  " + Suggestions.advice(each.getKey(), labels));
            }
            Optional<String> problem = option.get().problem(each.getValue());
            if (problem.isPresent()) {
                throw CommandFailure.because(problem.get());
            }
        }
        if (settings.number(MirrorOption.MAX_LAG) <= settings.number(MirrorOption.INTERVAL)) {
            throw CommandFailure.because("max-lag must be greater than interval");
        }
    }

    private static void requireNoOverlap(MirrorCall call, Mirror planned)
            throws CommandFailure, InterruptedException {
        for (MirrorStore other : call.stores()) {
            for (String node : planned.nodes()) {
                Path wanted = Path.of(planned.endOf(node).orElseThrow().directory());
                Optional<Path> used =
                        other.mirror().endOf(node).map(end -> Path.of(end.directory()));
                if (used.filter(path -> path.startsWith(wanted) || wanted.startsWith(path))
                        .isPresent()) {
                    throw CommandFailure.because(
                            "the mirror '%s' already uses %s:%s"
                                    .formatted(other.name(), node, used.get()));
                }
            }
        }
    }

    private static boolean hasFiles(MirrorCall call, End end) throws CommandFailure {
        boolean found = false;
        for (String node : end.nodes()) {
            found |= inspect(call, node, end).hasFiles();
        }
        return found;
    }

    private static DirectoryInspection inspect(MirrorCall call, String node, End end)
            throws CommandFailure {
        try {
            return call.peers().inspect(node, end);
        } catch (IOException unsuitable) {
            throw CommandFailure.because(node + ": " + unsuitable.getMessage());
        }
    }

    private static void confirmIfNotEmpty(MirrorCall call, End target) throws CommandFailure {
        Optional<End> confirmed =
                call.arguments()
                        .value("--overwrite")
                        .flatMap(text -> End.parse(target.number(), text));
        if (hasFiles(call, target) && !confirmed.equals(Optional.of(target))) {
            throw CommandFailure.because(
                    "%s is not empty; it would become read-only, and the files that differ from the source would be set aside"
                            .formatted(target.label()),
                    "  to go on, add: --overwrite " + target.label());
        }
    }

    private static void writeMark(MirrorCall call, Mirror mirror, End end)
            throws CommandFailure, IOException {
        call.peers().mark(end.nodes().getFirst(), end, Mark.of(mirror, end));
        for (String node : end.nodes()) {
            if (!seesMark(call, node, mirror, end)) {
                throw CommandFailure.because(
                        "%s and %s do not see the same %s"
                                .formatted(end.nodes().getFirst(), node, end.directory()),
                        "  several nodes can form one end only on a shared volume");
            }
        }
    }

    private static boolean seesMark(MirrorCall call, String node, Mirror mirror, End end)
            throws CommandFailure {
        Mark found = inspect(call, node, end).mark();
        return found != null && found.problem(mirror, end).isEmpty();
    }

    static int mark(MirrorCall call) throws CommandFailure, IOException, InterruptedException {
        MirrorStore store = call.store();
        Mirror mirror = store.mirror();
        End end =
                mirror.localEnds().stream()
                        .filter(
                                each ->
                                        End.parse(each.number(), call.operand(1))
                                                .equals(Optional.of(each)))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        CommandFailure.because(
                                                "the ends of the mirror are %s and %s"
                                                        .formatted(
                                                                mirror.source().label(),
                                                                mirror.target().label())));
        call.resources().requireOnline(end.nodes());
        if (seesMark(call, end.nodes().getFirst(), mirror, end)) {
            throw CommandFailure.because(end.label() + " already has its mark");
        }
        if (end.equals(mirror.target())) {
            confirmIfNotEmpty(call, end);
            Mirror _ = store.commit(new MirrorChange.TargetReplaced());
        } else if (!hasFiles(call, end)) {
            throw CommandFailure.because(
                    "the source %s is empty".formatted(end.label()),
                    "  to go on with the copy instead: aplomb mirror failover %s --to %s"
                            .formatted(mirror.name(), mirror.target().nodes().getFirst()));
        }
        writeMark(call, mirror, end);
        return awaitCopy(call, store);
    }

    static int set(MirrorCall call) throws CommandFailure, IOException, InterruptedException {
        MirrorStore store = call.store();
        Map<String, String> options = new HashMap<>();
        for (String assignment : call.arguments().operands().stream().skip(1).toList()) {
            String[] parts = assignment.split("=", 2);
            if (parts.length < 2) {
                throw CommandFailure.because(
                        "'%s' is not of the form OPTION=VALUE".formatted(assignment));
            }
            options.put(parts[0], parts[1]);
        }
        check(store.mirror().settings().with(options));
        Mirror _ = store.commit(new MirrorChange.Configure(options));
        return call.finish(store);
    }

    static int remove(MirrorCall call) throws CommandFailure, InterruptedException {
        Mirror mirror = call.store().mirror();
        call.resources().run("resource", "delete", mirror.name() + "-clone");
        call.tool()
                .warn(
                        List.of(
                                "No file was deleted. The marks and the kept files remain in %s/%s."
                                        .formatted(
                                                mirror.target().label(),
                                                MirrorDirectory.METADATA)));
        return 0;
    }
}
