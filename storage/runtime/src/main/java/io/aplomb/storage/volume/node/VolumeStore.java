package io.aplomb.storage.volume.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.storage.volume.BrickEvent;
import io.aplomb.storage.volume.Diagnosis;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.VolumeCodec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The committed state of all volumes, in the cluster's store. Thread-safe. */
public record VolumeStore(ClusterNode node) {
    private static final ValueType<Volume> TYPE =
            ValueType.of("volume", VolumeCodec::encode, VolumeCodec::decode)
                    .withEvents(VolumeStore::events);

    private ReplicatedValue<Volume> value(String name) {
        return new ReplicatedValue<>(node, TYPE, name);
    }

    /** Returns the volumes as this node has last applied them, sorted by name. */
    public List<Volume> all() {
        return TYPE.readAll(node.state());
    }

    /** Returns a volume as this node has last applied it. */
    public Optional<Volume> find(String name) {
        return value(name).read();
    }

    /** Returns a volume without the last reports of the nodes that are offline. */
    public Volume reachable(Volume volume) {
        return volume.reportedBy(node.state()::isUp);
    }

    /** Returns the status of all volumes, from the committed reports. */
    public List<VolumeStatus> statuses() {
        return all().stream().map(this::reachable).map(this::status).toList();
    }

    /** Returns the status of a volume, with its mounts. */
    public VolumeStatus status(Volume volume) {
        VolumeResources resources = new VolumeResources(node.state());
        Optional<String> directory = resources.directory(volume.name());
        return Diagnosis.of(
                volume,
                directory.orElse(""),
                directory.isPresent() ? resources.runningOn(volume.name()) : List.of());
    }

    /** Commits a volume, unless one has that name. */
    public void add(Volume volume) throws IOException, InterruptedException {
        value(volume.name()).update(known -> known.or(() -> Optional.of(volume)));
    }

    /** Commits a change to a volume, with its alerts, unless the volume has been removed. */
    public void update(String name, UnaryOperator<Volume> change)
            throws IOException, InterruptedException {
        value(name).update(known -> known.map(change));
    }

    /** Removes a volume from the store. */
    public void remove(String name) throws IOException, InterruptedException {
        value(name).remove();
    }

    private static void events(Volume before, Volume after, ValueEvents events) {
        for (BrickEvent event : BrickEvent.between(before, after)) {
            events.alert(after.name(), event.node(), event.kind().label(), event.text());
            Optional<EventKind> kind =
                    switch (event.kind()) {
                        case BRICK_DOWN, BRICK_NO_DISK -> Optional.of(EventKind.BRICK_DOWN);
                        case BRICK_UP -> Optional.of(EventKind.BRICK_UP);
                        case SPLIT_BRAIN, HEAL_STALLED -> Optional.of(EventKind.HEAL_BLOCKED);
                        case HEALED -> Optional.of(EventKind.HEAL_UNBLOCKED);
                        // A warning about space is not a failure.
                        case BRICK_FULL, BRICK_HAS_SPACE -> Optional.empty();
                    };
            kind.ifPresent(each -> events.timeline(each, after.name(), event.text()));
        }
    }
}
