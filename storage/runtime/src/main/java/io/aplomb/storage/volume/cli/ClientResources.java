package io.aplomb.storage.volume.cli;

import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.volume.Safety;
import io.aplomb.storage.volume.node.ExportAgent;
import io.aplomb.storage.volume.node.VolumeResources;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster resources through which clients reach a volume: its mounts and its NFS export. */
final class ClientResources {
    static final String MOUNT = "--mount";
    static final String ON = "--on";
    static final Duration LIMIT = Duration.ofSeconds(150);

    /** A failed start is forgotten after this time, and so is tried again. */
    static final String RETRY = "failure-timeout=10s";

    private ClientResources() {}

    /** The mounts that the options {@code --mount} and {@code --on} ask for. */
    record Mount(String volume, String directory, List<String> nodes) {
        static Optional<Mount> of(VolumeCall call, String volume) throws CommandFailure {
            return call.arguments().has(MOUNT) || call.arguments().has(ON)
                    ? Optional.of(
                            new Mount(
                                    volume,
                                    VolumeCall.directory(call.required(MOUNT)),
                                    call.nodes(call.required(ON))))
                    : Optional.empty();
        }

        /** Returns what prevents the mounts. It changes nothing. */
        List<String> check(VolumeCall call) {
            List<String> errors = new ArrayList<>(namesInUse(call, volume));
            for (String node : nodes) {
                try {
                    call.peers().checkMount(node, volume, directory);
                } catch (IOException refused) {
                    errors.add(String.valueOf(refused.getMessage()));
                }
            }
            return errors;
        }

        /**
         * Returns whether the configuration mounts the volume in this place, on these nodes and no
         * others.
         */
        boolean exists(VolumeCall call) {
            return call.configured().directory(volume).equals(Optional.of(directory))
                    && call.configured().allowedNodes(volume).equals(Set.copyOf(nodes));
        }

        void create(VolumeCall call) throws CommandFailure, IOException, InterruptedException {
            createClone(
                    call, volume, VolumeResources.MOUNT_AGENT + " directory=" + directory, nodes);
        }
    }

    /** Returns the resources that export and mount a volume, as far as they exist. */
    static List<String> of(VolumeCall call, String volume) {
        List<String> found = new ArrayList<>();
        if (call.configured()
                .has(VolumeResources.exportName(volume), VolumeResources.EXPORT_AGENT)) {
            found.add(VolumeResources.exportName(volume));
        }
        if (call.configured().has(volume, VolumeResources.MOUNT_AGENT)) {
            found.add(volume);
        }
        return found;
    }

    static int export(VolumeCall call) throws CommandFailure, IOException, InterruptedException {
        String name = call.operand(0);
        String resource = VolumeResources.exportName(call.volume(name).name());
        List<String> nodes = call.nodes(call.required(ON));
        String clients = call.required("--clients");
        if (!ExportAgent.isClientList(clients)) {
            throw CommandFailure.because(
                    "--clients takes addresses and networks, such as 192.0.2.0/24");
        }
        if (call.volume(name)
                .definition()
                .options()
                .entrySet()
                .containsAll(Safety.CLIENT_PERMISSIONS.entrySet())) {
            throw CommandFailure.because(
                    "the bricks of %s check no permissions, and an NFS server relies on them"
                            .formatted(name),
                    "  run 'gluster volume set %s features.acl on' on a server, and restart the bricks one at a time"
                            .formatted(name));
        }
        refuse(namesInUse(call, resource));
        for (String node : nodes) {
            call.peers().checkExport(node);
        }
        createClone(
                call,
                resource,
                "%s volume=%s clients=%s".formatted(VolumeResources.EXPORT_AGENT, name, clients),
                nodes);
        List<String> shares = nodes.stream().map(node -> node + ":/" + name).toList();
        return call.print(shares, "Exported as " + String.join(", ", shares) + "\n");
    }

    static void refuse(List<String> errors) throws CommandFailure {
        if (!errors.isEmpty()) {
            throw CommandFailure.because(errors.toArray(String[]::new));
        }
    }

    private static List<String> namesInUse(VolumeCall call, String resource) {
        return Stream.of(resource, resource + "-clone")
                .filter(call.configured()::hasId)
                .limit(1)
                .map("the name '%s' is in use in the cluster's configuration"::formatted)
                .toList();
    }

    private static void createClone(
            VolumeCall call, String resource, String agent, List<String> nodes)
            throws CommandFailure, IOException, InterruptedException {
        String others =
                nodes.stream()
                        .map(node -> "#uname ne " + node)
                        .collect(Collectors.joining(" and "));
        // A resource that was first created disabled would unmount an existing mount.
        call.pcsAtOnce(
                "resource create %s aplomb:%s meta %s clone interleave=true"
                        .formatted(resource, agent, RETRY),
                "constraint location %s-clone rule resource-discovery=never score=-INFINITY %s"
                        .formatted(resource, others));
        awaitStart(call, resource, nodes);
    }

    static void awaitStart(VolumeCall call, String resource, List<String> nodes)
            throws CommandFailure, IOException, InterruptedException {
        call.await(
                LIMIT,
                () -> {
                    List<String> waiting = new ArrayList<>(nodes);
                    waiting.removeAll(call.configured().runningOn(resource));
                    waiting.removeAll(call.configured().restingNodes());
                    return Optional.of(
                                    "starting %s on %s"
                                            .formatted(resource, String.join(", ", waiting)))
                            .filter(_ -> !waiting.isEmpty());
                });
    }
}
