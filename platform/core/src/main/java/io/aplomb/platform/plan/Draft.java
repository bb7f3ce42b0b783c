package io.aplomb.platform.plan;

import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Operation;
import io.aplomb.platform.compile.Operations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A plan in the making. Not thread-safe. */
final class Draft {
    private static final Plan.Confirmation FORMER_BACKUPS =
            new Plan.Confirmation(
                    "backups",
                    "backup jobs are removed, and this cluster can no longer restore their backups; they stay in the repository");

    final Desired desired;
    final Observed observed;
    final List<Step> changes = new ArrayList<>();
    final List<Plan.Confirmation> confirmations = new ArrayList<>();
    final List<String> obstacles = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    private final Set<String> wantedKeys = new HashSet<>();

    Draft(Desired desired, Observed observed) {
        this.desired = desired;
        this.observed = observed;
    }

    /** Adds the steps of an operation unless it is done, and returns whether it has added any. */
    boolean perform(Operation operation) {
        wantedKeys.add(operation.key());
        String entry = observed.entry(operation.key());
        if (entry.equals(operation.value())) {
            return false;
        }
        boolean changed = !entry.isEmpty() && !entry.equals(Observed.STARTED);
        if (changed && operation.fixed()) {
            obstacles.add(
                    "the %s was created with '%s', which cannot be changed to '%s'"
                            .formatted(operation.key(), entry, operation.value()));
            return false;
        }
        // A job that an interrupted run has left may have another destination, and no backup.
        if (changed || (!entry.isEmpty() && Operations.isBackupJob(operation.key()))) {
            forget(operation.key());
        }
        changes.add(new Step.Perform(operation));
        return true;
    }

    /** Adds the steps that undo the operations that the file no longer has. */
    void forgetOthers() {
        observed.journal().keySet().stream()
                .filter(key -> !wantedKeys.contains(key))
                .sorted()
                .forEach(this::forget);
    }

    private void forget(String key) {
        if (Operations.isBackupJob(key)
                && !observed.entry(key).equals(Observed.STARTED)
                && !confirmations.contains(FORMER_BACKUPS)) {
            confirmations.add(FORMER_BACKUPS);
        }
        Operations.removal(key)
                .ifPresent(
                        command ->
                                changes.add(
                                        new Step.Forget(
                                                "run: aplomb " + String.join(" ", command),
                                                key,
                                                command,
                                                restoration(key))));
    }

    private Optional<Operation> restoration(String key) {
        return observed.entry(key).equals(Observed.STARTED)
                ? Optional.empty()
                : Optional.of(Operations.restoration(key, observed.journal()));
    }

    /** Adds the step that installs a definition, unless the cluster has it. */
    void define(String what, Definition definition) {
        Optional<Definition> known = Definition.find(observed.cib(), definition.id());
        if (!known.equals(Optional.of(definition))) {
            changes.add(new Step.Define(what, known, definition));
        }
    }

    /** Adds the step that gives a directory to an account, unless that was done before. */
    void own(String key, String machine, String path, List<String> owners) {
        Step.OwnDirectory step = new Step.OwnDirectory(key, machine, path, owners);
        if (!observed.entry(key).equals(step.entry())) {
            changes.add(step);
        }
    }
}
