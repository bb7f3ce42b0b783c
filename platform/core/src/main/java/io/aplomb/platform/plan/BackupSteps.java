package io.aplomb.platform.plan;

import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.model.Backups;
import java.util.List;
import java.util.Optional;

/**
 * The part of a plan for the backups of a platform that may have two sites. These share one
 * repository, and only the active one has the jobs. Its daemon continues them after a move. Not
 * thread-safe.
 */
record BackupSteps(Draft draft) {
    /** Returns the operations that this site needs now. */
    List<PlatformOperation> operations() {
        Desired desired = draft.desired;
        List<PlatformOperation> all =
                new DataOperations(desired.platform())
                        .backups(desired.sourceDirectory(), desired.installedCertificate());
        if (!areElsewhere()) {
            return all;
        }
        if (awaitContinuation() && Health.isActive(draft.observed.snapshot())) {
            draft.notes.add(
                    "the backups continue once this site has read their repository; see: aplomb status");
        }
        draft.observed.journal().entries().values().stream()
                .map(Journal.Entry::operation)
                .filter(PlatformOperation.CreateJob.class::isInstance)
                .forEach(draft::keep);
        return List.of();
    }

    /**
     * Returns whether the jobs belong to the other site, or have yet to be continued at this one.
     */
    boolean areElsewhere() {
        return !Health.isActive(draft.observed.snapshot())
                || awaitContinuation()
                || (draft.desired.platform().isRecoverySite() && !draft.observed.isLinked());
    }

    boolean awaitContinuation() {
        return destination().filter(draft.observed.journal()::awaitsBackups).isPresent();
    }

    /**
     * Adds the step that shares the key. At the active site, it must follow the creation of the
     * destination.
     */
    void shareKey() {
        destination().map(DataOperations::sharedKey).ifPresent(draft::perform);
    }

    private Optional<String> destination() {
        return draft.desired
                .platform()
                .backups()
                .map(Backups::location)
                .map(DataOperations::destination);
    }
}
