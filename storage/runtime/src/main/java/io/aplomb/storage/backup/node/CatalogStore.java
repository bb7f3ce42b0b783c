package io.aplomb.storage.backup.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.platform.BackupStatus;
import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.ResourceState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.storage.backup.BackupEvent;
import io.aplomb.storage.backup.Catalog;
import io.aplomb.storage.backup.CatalogCodec;
import io.aplomb.storage.backup.JobReport;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The committed {@link Catalog}, in the cluster's store. Thread-safe. */
public record CatalogStore(ClusterNode node) {
    /** No resource has a slash in its name. */
    private static final String KEY = "backup/catalog";

    /** Each refusal means that another node has committed, so few attempts are needed. */
    private static final int MAX_ATTEMPTS = 50;

    /** Returns the catalog as this node has last applied it. */
    public Catalog catalog() {
        return decode(node.state().resourceStates().get(KEY));
    }

    /** Returns whether this cluster has ever had backups. */
    boolean exists() {
        return node.state().resourceStates().containsKey(KEY);
    }

    private static Catalog decode(@Nullable ResourceState stored) {
        return stored == null ? Catalog.EMPTY : CatalogCodec.decode(stored.value());
    }

    /** Returns the status of all jobs. */
    public List<BackupStatus> statuses() {
        Catalog catalog = catalog();
        return catalog.jobs().stream().map(each -> JobReport.of(catalog, each)).toList();
    }

    /** Waits until this node has applied everything that was committed before the call. */
    void catchUp() throws IOException, InterruptedException {
        try {
            ClusterState _ = LiveCluster.await(node.currentState());
        } catch (CommandFailure unavailable) {
            throw converted(unavailable);
        }
    }

    /** Submits a command other than a change of the catalog. */
    void submit(Command command) throws IOException, InterruptedException {
        try {
            LiveCluster.submit(node, command);
        } catch (CommandFailure refused) {
            throw converted(refused);
        }
    }

    private static IOException converted(CommandFailure failure) {
        return new IOException(
                String.valueOf(failure.getMessage()).replaceFirst("^Error: ", ""), failure);
    }

    /**
     * Commits a change with its alerts, unless it leaves the catalog as it is.
     *
     * @return the catalog after the change
     * @throws IOException if the outcome is unknown
     */
    public Catalog commit(UnaryOperator<Catalog> change) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            ResourceState stored = node.state().resourceStates().get(KEY);
            Catalog before = decode(stored);
            Catalog after = change.apply(before);
            if (after.equals(before)) {
                return after;
            }
            List<BackupEvent> events = BackupEvent.between(before, after);
            List<ResourceNotice> notices =
                    events.stream()
                            .map(
                                    each ->
                                            new ResourceNotice(
                                                    each.subject(),
                                                    node.self(),
                                                    each.kind().label(),
                                                    each.text()))
                            .toList();
            ResourceState next =
                    new ResourceState(
                            stored == null ? 1 : stored.version() + 1,
                            CatalogCodec.encode(after),
                            "",
                            false,
                            List.of());
            if (ResourceStates.submit(node, new Command.SetResourceState(KEY, next, notices))
                    instanceof Reply.Accepted) {
                events.forEach(this::emit);
                return after;
            }
        }
        throw new IOException("the catalog of backups keeps changing");
    }

    private void emit(BackupEvent event) {
        EventKind kind =
                switch (event.kind()) {
                    case FAILED, OVERDUE, ARCHIVE_LATE, ARCHIVE_GAP, DAMAGED, NOT_CLEANED ->
                            EventKind.BACKUP_FAILING;
                    case CURRENT, ARCHIVE_RESUMED -> EventKind.BACKUP_RESUMED;
                };
        node.eventSink().emit(kind, event.subject(), event.text());
    }
}
