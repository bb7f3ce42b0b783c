package io.aplomb.cluster.schedule;

/** Plans a live migration: migrate_to on the source node, then migrate_from on the target. */
final class MigrationActions {
    private final ActionFactory actions;
    private final Orderings orderings;

    MigrationActions(Cluster cluster) {
        this.actions = new ActionFactory(cluster);
        this.orderings = new Orderings(cluster);
    }

    void plan(Primitive resource, Node source, Node target) {
        boolean inProgress = resource.migrationTarget != null;
        Action start = actions.start(resource, target, true);
        Action stop = actions.stop(resource, source, true);
        Action send = inProgress ? null : actions.once(resource, Task.MIGRATE_TO, source, true);
        Action receive = actions.once(resource, Task.MIGRATE_FROM, target, true);
        start.migrateRunnable = true;
        stop.migrateRunnable = true;
        // The start only marks that the resource is now on the target.
        start.pseudo = true;
        receive.migrateRunnable = true;
        int onlyIfMigrating = OrderingFlags.ORDERED | OrderingFlags.THEN_NEEDS_FIRST_MIGRATABLE;
        if (send == null) {
            receive.needs = start.needs;
            orderings.tasks(
                    resource, Task.MONITOR, resource, Task.MIGRATE_FROM, OrderingFlags.ORDERED);
        } else {
            send.migrateRunnable = true;
            send.needs = start.needs;
            orderings.tasks(
                    resource, Task.MONITOR, resource, Task.MIGRATE_TO, OrderingFlags.ORDERED);
            orderings.tasks(
                    resource, Task.MIGRATE_TO, resource, Task.MIGRATE_FROM, onlyIfMigrating);
            describe(send, source, target);
        }
        orderings.tasks(resource, Task.MIGRATE_FROM, resource, Task.STOP, onlyIfMigrating);
        orderings.tasks(
                resource,
                Task.MIGRATE_FROM,
                resource,
                Task.START,
                onlyIfMigrating | OrderingFlags.PSEUDO_THEN);
        describe(receive, source, target);
    }

    private static void describe(Action action, Node source, Node target) {
        action.meta.put("migrate_source", source.name);
        action.meta.put("migrate_target", target.name);
    }
}
