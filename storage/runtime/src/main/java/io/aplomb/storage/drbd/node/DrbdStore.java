package io.aplomb.storage.drbd.node;

import com.google.protobuf.ByteString;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.ResourceState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.storage.drbd.CopyEvent;
import io.aplomb.storage.drbd.DrbdCodec;
import io.aplomb.storage.drbd.DrbdDiagnosis;
import io.aplomb.storage.drbd.DrbdVolume;
import io.aplomb.storage.volume.node.VolumeResources;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The committed state of all DRBD volumes, in the cluster's store. Thread-safe. */
public record DrbdStore(ClusterNode node) {
    /** No resource has a slash in its name. */
    private static final String PREFIX = "drbd/";

    /** Each refusal means that another node has committed, so few attempts are needed. */
    private static final int MAX_ATTEMPTS = 50;

    /** A volume, or its absence, as of one commit. */
    record Version(String name, long number, Optional<DrbdVolume> volume) {
        static Version of(ClusterState state, String name) {
            ResourceState stored = state.resourceStates().get(PREFIX + name);
            return stored == null
                    ? new Version(name, 0, Optional.empty())
                    : new Version(
                            name,
                            stored.version(),
                            Optional.of(stored.value())
                                    .filter(each -> !each.isEmpty())
                                    .map(DrbdCodec::decode));
        }
    }

    /** Returns the volumes as this node has last applied them, sorted by name. */
    public List<DrbdVolume> all() {
        return node.state().resourceStates().keySet().stream()
                .filter(key -> key.startsWith(PREFIX))
                .sorted()
                .flatMap(key -> find(key.substring(PREFIX.length())).stream())
                .toList();
    }

    /** Returns a volume as this node has last applied it. */
    public Optional<DrbdVolume> find(String name) {
        return Version.of(node.state(), name).volume();
    }

    /** Returns a volume without the reports of sessions that have ended. */
    public DrbdVolume current(DrbdVolume volume) {
        ClusterState state = node.state();
        return volume.reportedIn(
                volume.nodes().stream()
                        .filter(state::isUp)
                        .collect(Collectors.toMap(each -> each, state::sessionId)));
    }

    /** Returns the status of all volumes. */
    public List<VolumeStatus> statuses() {
        return all().stream().map(this::status).toList();
    }

    /** Returns the status of a volume, from the committed reports. */
    public VolumeStatus status(DrbdVolume volume) {
        VolumeResources resources = new VolumeResources(node.state());
        return DrbdDiagnosis.of(
                current(volume),
                resources.parameter(volume.name(), DrbdAgent.TYPE, "directory").orElse(""),
                resources.promotedOn(volume.name()));
    }

    /** Commits a new volume. */
    public void add(DrbdVolume volume) throws IOException, InterruptedException {
        Version known = latest(volume.name());
        if (known.volume().isPresent() || !replace(known, Optional.of(volume))) {
            throw new IOException("the volume '%s' exists".formatted(volume.name()));
        }
    }

    /** Removes a volume from the store. */
    public void remove(String name) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            if (replace(latest(name), Optional.empty())) {
                return;
            }
        }
        throw contended(name);
    }

    /**
     * Takes a decision on the latest state, and commits its result even if nothing has changed.
     *
     * @return the result; empty if the decision is a refusal or the volume does not exist
     * @throws IOException if the outcome is unknown
     */
    public Optional<DrbdVolume> decide(
            String name, Function<DrbdVolume, Optional<DrbdVolume>> decision)
            throws IOException, InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Version known = latest(name);
            Optional<DrbdVolume> result = known.volume().flatMap(decision);
            if (result.isEmpty() || replace(known, result)) {
                return result;
            }
        }
        throw contended(name);
    }

    private static IOException contended(String name) {
        return new IOException("the state of " + name + " keeps changing");
    }

    private Version latest(String name) throws IOException, InterruptedException {
        return Version.of(await(node.currentState()), name);
    }

    /** Commits the successor of a version, and returns false if it already has one. */
    boolean replace(Version known, Optional<DrbdVolume> next)
            throws IOException, InterruptedException {
        String name = known.name();
        List<CopyEvent> events =
                known.volume()
                        .flatMap(before -> next.map(after -> CopyEvent.between(before, after)))
                        .orElse(List.of());
        ResourceState state =
                new ResourceState(
                        known.number() + 1,
                        next.map(DrbdCodec::encode).orElse(ByteString.EMPTY),
                        "",
                        false,
                        List.of());
        List<ResourceNotice> notices =
                events.stream()
                        .map(
                                each ->
                                        new ResourceNotice(
                                                name,
                                                each.node(),
                                                each.kind().label(),
                                                each.text()))
                        .toList();
        boolean accepted =
                ResourceStates.submit(
                                node, new Command.SetResourceState(PREFIX + name, state, notices))
                        instanceof Reply.Accepted;
        if (accepted) {
            events.forEach(each -> node.eventSink().emit(kind(each), name, each.text()));
        }
        return accepted;
    }

    private static EventKind kind(CopyEvent event) {
        return switch (event.kind()) {
            case COPY_OUTDATED -> EventKind.COPY_OUTDATED;
            case COPY_CURRENT -> EventKind.COPY_CURRENT;
            case COPY_FORCED -> EventKind.COPY_FORCED;
            case COPY_NO_DISK -> EventKind.BRICK_DOWN;
            case SPLIT_BRAIN, RESYNC_STALLED -> EventKind.HEAL_BLOCKED;
        };
    }

    /** Sets one of this node's transient attributes, unless it has that value. */
    void setAttribute(String attribute, String value) throws IOException, InterruptedException {
        ClusterState state = node.state();
        if (state.isUp(node.self())
                && !state.attribute(node.self(), attribute).orElse("").equals(value)) {
            Reply _ =
                    await(
                            node.submit(
                                    new Command.SetAttribute(
                                            node.self(),
                                            attribute,
                                            value.isEmpty() ? null : value)));
        }
    }

    private static <T> T await(CompletableFuture<T> result)
            throws IOException, InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException unavailable) {
            throw new IOException(
                    Objects.requireNonNullElse(unavailable.getCause(), unavailable).getMessage(),
                    unavailable);
        }
    }
}
