package io.aplomb.vip.vrrp.wire;

import java.util.Set;

/** Result of parsing and validating a datagram. */
public sealed interface AdvertResult {

    /**
     * Valid advert, to be passed to the state machine.
     *
     * @param style the checksum style that matched: always {@link ChecksumStyle#PSEUDO_HEADER} over
     *     IPv6 and {@link ChecksumStyle#MESSAGE} in version 2. A peer whose style differs from the
     *     one sent may discard this router's adverts.
     */
    record Accepted(Advert advert, ChecksumStyle style, Set<AdvertWarning> warnings)
            implements AdvertResult {
        public Accepted {
            warnings = Set.copyOf(warnings);
        }
    }

    /**
     * Invalid advert, which the caller counts, logs with a rate limit and drops.
     *
     * @param detail the actual and expected values; never contains a password
     */
    record Discarded(DiscardReason reason, String detail) implements AdvertResult {}
}
