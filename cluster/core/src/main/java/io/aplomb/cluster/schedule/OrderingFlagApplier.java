package io.aplomb.cluster.schedule;

/** Applies one ordering flag to a pair of actions. */
final class OrderingFlagApplier {
    private final OrderingEffects effects;
    private final Action first;
    private final Action then;
    private final OrderingEffects.View view;
    private final OrderingEffects.Filter filter;
    private final int kind;

    OrderingFlagApplier(
            OrderingEffects effects,
            Action first,
            Action then,
            OrderingEffects.View view,
            OrderingEffects.Filter filter,
            int kind) {
        this.effects = effects;
        this.first = first;
        this.then = then;
        this.view = view;
        this.filter = filter;
        this.kind = kind;
    }

    OrderingEffects.Changes run() {
        State firstBefore = State.of(first);
        State thenBefore = State.of(then);
        switch (kind) {
            case OrderingFlags.ASYMMETRIC -> asymmetric();
            case OrderingFlags.THEN_NEEDS_FIRST -> thenNeedsFirst();
            case OrderingFlags.PROMOTED_NEEDS_FIRST -> promotedNeedsFirst();
            case OrderingFlags.THEN_NEEDS_FIRST_MIGRATABLE -> needsMigratable();
            case OrderingFlags.PSEUDO_THEN -> pseudoThen();
            case OrderingFlags.FIRST_BLOCKS -> firstBlocks();
            case OrderingFlags.FIRST_IMPLIES_THEN -> firstImpliesThen();
            case OrderingFlags.RESTART -> restart();
            default -> {}
        }
        OrderingEffects.Changes changes = new OrderingEffects.Changes();
        if (!thenBefore.equals(State.of(then))) {
            changes.then = true;
            if (then.resource != null && then.resource.parent != null) {
                // Needed for the stop and start of one member of a cloned group.
                effects.update(then);
            }
        }
        changes.first = !firstBefore.equals(State.of(first));
        return changes;
    }

    private record State(
            boolean optional, boolean runnable, boolean migrateRunnable, boolean pseudo) {
        static State of(Action action) {
            return new State(
                    action.optional, action.runnable, action.migrateRunnable, action.pseudo);
        }
    }

    private static void require(Action action, Action cause) {
        if (action.optional) {
            action.optional = false;
            explain(action, cause, "required ");
        }
    }

    private static void makeUnrunnable(Action action, Action cause) {
        if (action.runnable) {
            action.runnable = false;
            explain(action, cause, "unrunnable ");
        }
    }

    private static void keepFromMigrating(Action action, Action cause) {
        if (action.migrateRunnable) {
            action.migrateRunnable = false;
            explain(action, cause, "unmigrateable ");
        }
    }

    private static void explain(Action action, Action cause, String prefix) {
        if (action.resource == cause.resource) {
            return;
        }
        if (action.reason == null) {
            String what =
                    cause.resource == null ? cause.task : cause.resource.id + ' ' + cause.task;
            action.reason = prefix + what;
        }
    }

    private void asymmetric() {
        Resource resource = then.resource;
        if (resource == null || first.runnable) {
            return;
        }
        Role role = resource.roleNow();
        if (role == Role.STOPPED && then.is(Task.STOP)) {
            return;
        }
        boolean alreadyRunning =
                !role.below(Role.STARTED)
                        && then.is(Task.START)
                        && then.optional
                        && then.node != null
                        && resource.runningOn.size() == 1
                        && resource.runningOn.getFirst() == then.node;
        if (!alreadyRunning) {
            require(then, first);
            makeUnrunnable(then, first);
        }
    }

    private void thenNeedsFirst() {
        if (then.optional) {
            return;
        }
        if (filter.optional() && !view.optional() && first.optional) {
            require(first, then);
        }
        if (view.migrateRunnable() && !then.migrateRunnable) {
            keepFromMigrating(first, then);
        }
    }

    private void promotedNeedsFirst() {
        if (!filter.optional()
                || then.optional
                || then.resource == null
                || then.resource.role != Role.PROMOTED) {
            return;
        }
        require(first, then);
        if (first.migrateRunnable && !then.migrateRunnable) {
            keepFromMigrating(first, then);
        }
    }

    private void needsMigratable() {
        if (!filter.optional()) {
            return;
        }
        if (!then.migrateRunnable || !then.runnable) {
            makeUnrunnable(first, then);
        }
        if (!then.optional) {
            require(first, then);
        }
    }

    private void pseudoThen() {
        if (filter.optional() && !first.runnable) {
            keepFromMigrating(then, first);
            then.pseudo = false;
        }
    }

    private void firstBlocks() {
        if (filter.runnable() && then.runnable && !view.runnable()) {
            makeUnrunnable(then, first);
            keepFromMigrating(then, first);
        }
    }

    private void firstImpliesThen() {
        if (filter.optional() && then.optional && !view.optional() && !first.migrateRunnable) {
            require(then, first);
        }
    }

    private void restart() {
        Resource resource = then.resource;
        boolean wanted = filter.optional() && !then.optional;
        boolean impossible =
                filter.runnable()
                        && !then.runnable
                        && resource != null
                        && resource.managed
                        && first.resource == resource;
        if (!wanted && !impossible) {
            return;
        }
        if (first.runnable || !then.optional) {
            require(first, then);
        }
        if (!then.migrateRunnable) {
            keepFromMigrating(first, then);
        }
        if (!first.optional && !first.runnable) {
            makeUnrunnable(then, first);
        }
    }
}
