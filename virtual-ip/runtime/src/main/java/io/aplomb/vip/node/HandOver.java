package io.aplomb.vip.node;

import io.aplomb.vip.vrrp.router.Count;
import io.aplomb.vip.vrrp.router.RouterStatus;
import io.aplomb.vip.vrrp.router.State;
import java.util.Optional;

/**
 * What came of handing a virtual IP over.
 *
 * @param successor its address; empty where nobody is known to have taken over
 * @param tookNs until that was known
 */
public record HandOver(Result result, String successor, long tookNs) {

    /** How it ended. */
    public enum Result {
        /** Another machine has it. */
        DONE,
        /** Nobody took it: this machine has it again. */
        NOBODY,
        /** This machine cannot be Master any more, for other reasons. */
        FAULT,
        /** Nobody has said yet that he has it. */
        UNKNOWN
    }

    /**
     * What is known by now; empty for nothing yet.
     *
     * @param before when it was Master still
     * @param now empty where the router has gone
     */
    static Optional<HandOver> of(RouterStatus before, Optional<RouterStatus> now, long tookNs) {
        State state = now.map(RouterStatus::state).orElse(State.INITIALIZE);
        return switch (state) {
            case MASTER -> Optional.of(new HandOver(Result.NOBODY, "", tookNs));
            case FAULT, INITIALIZE -> Optional.of(new HandOver(Result.FAULT, "", tookNs));
            case BACKUP ->
                    now.filter(status -> mastersHeard(status) > mastersHeard(before))
                            .map(
                                    status ->
                                            new HandOver(
                                                    Result.DONE,
                                                    String.valueOf(status.master()),
                                                    tookNs));
        };
    }

    private static long mastersHeard(RouterStatus status) {
        return status.counts().getOrDefault(Count.ADVERTS_RECEIVED, 0L)
                - status.counts().getOrDefault(Count.RESIGNATIONS_RECEIVED, 0L);
    }
}
