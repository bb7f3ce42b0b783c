package io.aplomb.storage.drbd.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.base.RefusedException;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.storage.drbd.CopyEvent;
import io.aplomb.storage.drbd.DrbdCodec;
import io.aplomb.storage.drbd.DrbdDiagnosis;
import io.aplomb.storage.drbd.DrbdVolume;
import io.aplomb.storage.volume.node.VolumeResources;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The committed state of all DRBD volumes, in the cluster's store. Thread-safe. */
public record DrbdStore(ClusterNode node) {
    static final ValueType<DrbdVolume> TYPE =
            ValueType.of("drbd", DrbdCodec::encode, DrbdCodec::decode)
                    .withEvents(DrbdStore::events);

    ReplicatedValue<DrbdVolume> value(String name) {
        return new ReplicatedValue<>(node, TYPE, name);
    }

    /** Returns the volumes as this node has last applied them, sorted by name. */
    public List<DrbdVolume> all() {
        return TYPE.readAll(node.state());
    }

    /** Returns a volume as this node has last applied it. */
    public Optional<DrbdVolume> find(String name) {
        return value(name).read();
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
        ClusterState latest = ResourceStates.latest(node);
        if (TYPE.read(latest, volume.name()).isPresent()
                || !value(volume.name()).compareAndSet(latest, volume)) {
            throw new IOException("the volume '%s' exists".formatted(volume.name()));
        }
    }

    /** Removes a volume from the store. */
    public void remove(String name) throws IOException, InterruptedException {
        value(name).remove();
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
        try {
            return value(name)
                    .update(
                            known ->
                                    Optional.of(
                                            known.flatMap(decision)
                                                    .orElseThrow(() -> new RefusedException(name))),
                            ReplicatedValue.Option.READ_LATEST,
                            ReplicatedValue.Option.ALWAYS_COMMIT)
                    .value();
        } catch (RefusedException _) {
            return Optional.empty();
        }
    }

    private static void events(DrbdVolume before, DrbdVolume after, ValueEvents events) {
        for (CopyEvent each : CopyEvent.between(before, after)) {
            events.alert(after.name(), each.node(), each.kind().label(), each.text());
            events.timeline(kind(each), after.name(), each.text());
        }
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
            ResourceStates.submit(
                    node,
                    new Command.SetAttribute(
                            node.self(), attribute, value.isEmpty() ? null : value));
        }
    }
}
