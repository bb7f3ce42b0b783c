package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.store.MemberId;
import io.aplomb.cluster.store.StoreStatus;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles the controller's view of the leader with the store's actual status. Notifications
 * alone are not enough: the loss of a leader produces none, and they can race with polling. Any
 * mismatch is corrected at the next poll.
 */
final class LeadershipReconciler {
    private LeadershipReconciler() {}

    /**
     * Returns the input that corrects the controller's view, if one is needed.
     *
     * @param believed the leader according to the controller
     * @param leadsTerm the term in which the controller is the leader, or a negative value if it is
     *     not
     */
    static Optional<Input> correction(
            StoreStatus status, @Nullable String believed, long leadsTerm) {
        if (status.role() == StoreStatus.Role.LEADER) {
            return leadsTerm == status.term()
                    ? Optional.empty()
                    : Optional.of(new Input.Leads(status.term()));
        }
        // A newly elected leader that has not yet applied all committed entries does not count as
        // the leader.
        String other =
                status.role() == StoreStatus.Role.LEADER_NOT_READY
                        ? null
                        : status.leader().map(MemberId::name).orElse(null);
        return leadsTerm < 0 && Objects.equals(other, believed)
                ? Optional.empty()
                : Optional.of(new Input.Follows(other, status.term()));
    }
}
