package io.aplomb.storage.backup.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.api.platform.BackupStatus;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.storage.backup.BackupEvent;
import io.aplomb.storage.backup.Catalog;
import io.aplomb.storage.backup.CatalogCodec;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.JobReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The committed {@link Catalog}, in the cluster's store. Thread-safe. */
public record CatalogStore(ClusterNode node) {
    private static final ValueType<Catalog> TYPE =
            ValueType.of("backup", CatalogCodec::encode, CatalogCodec::decode)
                    .withEvents(CatalogStore::events);

    private ReplicatedValue<Catalog> value() {
        return new ReplicatedValue<>(node, TYPE, "catalog");
    }

    /** Returns the catalog as this node has last applied it. */
    public Catalog catalog() {
        return value().read().orElse(Catalog.EMPTY);
    }

    /**
     * Fails if a secret is the key of a destination. Whatever sets a secret with a name from
     * elsewhere must call this first.
     */
    public void requireNoKey(String secret) throws IOException, InterruptedException {
        catchUp();
        Optional<Destination> encrypted = catalog().encryptedWith(secret);
        if (encrypted.isPresent()) {
            throw new IOException(
                    "secret '%s' is the key of the backup destination %s, whose backups no other value opens"
                            .formatted(secret, encrypted.get().name()));
        }
    }

    /** Returns whether this cluster has ever had backups. */
    boolean exists() {
        return value().read().isPresent();
    }

    /** Returns the status of all jobs. */
    public List<BackupStatus> statuses() {
        Catalog catalog = catalog();
        return catalog.jobs().stream().map(each -> JobReport.of(catalog, each)).toList();
    }

    /** Waits until this node has applied everything that was committed before the call. */
    public void catchUp() throws IOException, InterruptedException {
        ResourceStates.latest(node);
    }

    /** Submits a command other than a change of the catalog. */
    void submit(Command command) throws IOException, InterruptedException {
        if (ResourceStates.submit(node, command) instanceof Reply.Refused refused) {
            throw new IOException(refused.reason());
        }
    }

    /**
     * Commits a change with its alerts, unless it leaves the catalog as it is.
     *
     * @return the catalog after the change
     * @throws IOException if the outcome is unknown
     */
    public Catalog commit(UnaryOperator<Catalog> change) throws IOException, InterruptedException {
        return value().update(known ->
                        Optional.of(change.apply(known.orElse(Catalog.EMPTY)))
                                .filter(next -> known.isPresent() || !next.equals(Catalog.EMPTY)))
                .value()
                .orElse(Catalog.EMPTY);
    }

    private static void events(Catalog before, Catalog after, ValueEvents events) {
        for (BackupEvent event : BackupEvent.between(before, after)) {
            EventKind kind =
                    switch (event.kind()) {
                        case FAILED, OVERDUE, ARCHIVE_LATE, ARCHIVE_GAP, DAMAGED, NOT_CLEANED ->
                                EventKind.BACKUP_FAILING;
                        case CURRENT, ARCHIVE_RESUMED -> EventKind.BACKUP_RESUMED;
                    };
            events.alert(event.subject(), event.kind().label(), event.text());
            events.timeline(kind, event.subject(), event.text());
        }
    }
}
