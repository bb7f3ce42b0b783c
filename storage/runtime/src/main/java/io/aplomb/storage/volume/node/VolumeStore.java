package io.aplomb.storage.volume.node;

import com.google.protobuf.ByteString;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.ResourceState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.storage.volume.BrickEvent;
import io.aplomb.storage.volume.Diagnosis;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.VolumeCodec;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The committed state of all volumes, in the cluster's store. Thread-safe. */
public record VolumeStore(ClusterNode node) {
    /** No resource has a slash in its name. A volume exists with or without a resource. */
    private static final String PREFIX = "volume/";

    /** Each refusal means that another node has committed, so few attempts are needed. */
    private static final int MAX_ATTEMPTS = 50;

    /** Returns the volumes as this node has last applied them, sorted by name. */
    public List<Volume> all() {
        return node.state().resourceStates().entrySet().stream()
                .filter(each -> each.getKey().startsWith(PREFIX))
                .flatMap(each -> decode(each.getValue()).stream())
                .sorted(Comparator.comparing(Volume::name))
                .toList();
    }

    /** Returns a volume as this node has last applied it. */
    public Optional<Volume> find(String name) {
        return decode(node.state().resourceStates().get(PREFIX + name));
    }

    private static Optional<Volume> decode(@Nullable ResourceState stored) {
        return stored == null || stored.value().isEmpty()
                ? Optional.empty()
                : Optional.of(VolumeCodec.decode(stored.value()));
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
        commit(volume.name(), known -> known.or(() -> Optional.of(volume)));
    }

    /** Commits a change to a volume, with its alerts, unless the volume has been removed. */
    public void update(String name, UnaryOperator<Volume> change)
            throws IOException, InterruptedException {
        commit(name, known -> known.map(change));
    }

    /** Removes a volume from the store. */
    public void remove(String name) throws IOException, InterruptedException {
        commit(name, _ -> Optional.empty());
    }

    private void commit(String name, UnaryOperator<Optional<Volume>> change)
            throws IOException, InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            ResourceState stored = node.state().resourceStates().get(PREFIX + name);
            Optional<Volume> before = decode(stored);
            Optional<Volume> after = change.apply(before);
            if (after.equals(before)) {
                return;
            }
            List<BrickEvent> events =
                    before.isPresent() && after.isPresent()
                            ? BrickEvent.between(before.get(), after.get())
                            : List.of();
            ResourceState next =
                    new ResourceState(
                            stored == null ? 1 : stored.version() + 1,
                            after.map(VolumeCodec::encode).orElse(ByteString.EMPTY),
                            "",
                            false,
                            List.of());
            if (submit(name, next, events)) {
                events.forEach(each -> emit(name, each));
                return;
            }
        }
        throw new IOException("the state of " + name + " keeps changing");
    }

    private boolean submit(String name, ResourceState next, List<BrickEvent> events)
            throws IOException, InterruptedException {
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
        try {
            return LiveCluster.await(
                            node.submit(new Command.SetResourceState(PREFIX + name, next, notices)))
                    instanceof Reply.Accepted;
        } catch (CommandFailure unavailable) {
            throw new IOException(
                    String.valueOf(unavailable.getMessage()).replaceFirst("^Error: ", ""),
                    unavailable);
        }
    }

    private void emit(String name, BrickEvent event) {
        EventKind kind =
                switch (event.kind()) {
                    case BRICK_DOWN, BRICK_NO_DISK -> EventKind.BRICK_DOWN;
                    case BRICK_UP -> EventKind.BRICK_UP;
                    case SPLIT_BRAIN, HEAL_STALLED -> EventKind.HEAL_BLOCKED;
                    case HEALED -> EventKind.HEAL_UNBLOCKED;
                };
        node.eventSink().emit(kind, name, event.text());
    }
}
