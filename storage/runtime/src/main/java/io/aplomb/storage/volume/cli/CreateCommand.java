package io.aplomb.storage.volume.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.volume.BrickState;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.VolumeEngine;
import io.aplomb.storage.volume.VolumeSpec;
import io.aplomb.storage.volume.node.VolumeResources;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The subcommand {@code create}, and the parts of it that others share. */
final class CreateCommand {
    /** Valid for both Gluster and the cluster's configuration. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w-]{0,31}");

    private static final String NO_ARBITER = "--no-arbiter";

    private static final String CACHE = "--cache";

    private CreateCommand() {}

    static String validName(String name) throws CommandFailure {
        if (!NAME.matcher(name).matches() || name.equals("all")) {
            throw CommandFailure.because(
                    "a name has up to 32 letters, digits, '_' and '-', begins with a letter, and is not 'all'");
        }
        return name;
    }

    static VolumeEngine engine(VolumeCall call) throws CommandFailure {
        String label = call.arguments().value("--engine").orElse(VolumeEngine.GLUSTER.label());
        List<String> labels = Stream.of(VolumeEngine.values()).map(VolumeEngine::label).toList();
        if (!labels.contains(label)) {
            throw CommandFailure.because(
                    "there is no engine '%s'".formatted(label),
                    "  " + Suggestions.advice(label, labels));
        }
        return VolumeEngine.values()[labels.indexOf(label)];
    }

    static int run(VolumeCall call) throws CommandFailure, IOException, InterruptedException {
        engine(call);
        VolumeSpec spec =
                new VolumeSpec(
                        call.operand(0),
                        List.of(call.required("--machines").split(",", -1)),
                        call.required("--disk"),
                        call.arguments().confirms(NewBricks.ROOT_DISK),
                        call.arguments().value(NewBricks.ARBITER),
                        call.arguments().has(NO_ARBITER),
                        ClientResources.Mount.of(call, call.operand(0))
                                .map(each -> new VolumeSpec.Mount(each.directory(), each.nodes())));
        if (call.arguments().has(CACHE) && spec.mount().isEmpty()) {
            throw CommandFailure.because("--cache goes with --mount and --on");
        }
        call.accept(new LocalVolumeAdmin(call).ensure(spec, Map.of()));
        if (call.arguments().has(CACHE)) {
            call.pcs("resource meta %s %s=true".formatted(spec.name(), VolumeResources.CACHE));
        }
        return call.finish(spec.name());
    }

    /**
     * Waits until the online servers of a started volume have committed the states of their bricks.
     */
    static void awaitReports(VolumeCall call, String name)
            throws CommandFailure, IOException, InterruptedException {
        call.await(
                ClientResources.LIMIT,
                () -> {
                    Volume volume = call.volume(name);
                    return volume.definition().bricks().stream()
                            .filter(each ->
                                    volume.definition().started()
                                            && call.state().isUp(volume.node(each)))
                            .filter(each -> volume.report(each).state() == BrickState.UNKNOWN)
                            .map(each -> "waiting for the brick on " + volume.node(each))
                            .findFirst();
                });
    }
}
