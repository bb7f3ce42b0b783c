package io.aplomb.vip.vrrp.advice;

import io.aplomb.base.Check;

/**
 * Range of the other routers' effective priorities while they are healthy, taken from their
 * configurations or their adverts.
 *
 * @param lowest 1 to 255
 * @param highest not less than {@code lowest}
 */
public record PeerPriorities(int lowest, int highest) {
    public PeerPriorities {
        Check.argument(
                lowest >= 1 && lowest <= highest && highest <= 255, "priorities are 1 to 255");
    }
}
