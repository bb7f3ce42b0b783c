package io.aplomb.platform.plan;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.SiteStatus;
import java.util.Optional;

/**
 * The part of a plan that ends the link to a site which the file no longer has. A link that {@code
 * apply} has never used is left alone. Not thread-safe.
 */
record UnlinkSteps(Draft draft) {
    /** Returns the step, if one is due. The other changes must be planned after it. */
    Optional<Step> plan() {
        Journal journal = draft.observed.journal();
        if (journal.withoutSite().equals(journal)) {
            return Optional.empty();
        }
        Optional<String> peer =
                draft.observed.cluster().map(ClusterOverview::site).map(SiteStatus::peer);
        if (peer.isEmpty()) {
            return Optional.of(new Step.Unlink(peer));
        }
        return peer.filter(_ -> draft.desired.platform().link().isEmpty()).map(this::unlink);
    }

    private Step unlink(String peer) {
        if (!Health.isActive(draft.observed.snapshot())) {
            draft.obstacles.add(
                    "this site is the standby of %s; first make it active with aplomb site switchover or failover"
                            .formatted(peer));
        } else if (new BackupSteps(draft).awaitContinuation()) {
            draft.obstacles.add(
                    "this site has not yet continued the backups of %s; see aplomb status, or change 'to' in 'backups'"
                            .formatted(peer));
        }
        draft.confirmations.add(
                new Plan.Confirmation(
                        "site:" + peer,
                        "the site %s gets no more changes, and can no longer take over"
                                .formatted(peer)));
        return new Step.Unlink(Optional.of(peer));
    }
}
