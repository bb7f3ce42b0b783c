package io.aplomb.vip.vrrp.wire;

import io.aplomb.base.Check;
import java.util.Locale;

/**
 * Immutable interval between a Master's adverts.
 *
 * @param centiseconds 1 to 25500; the representable values depend on the version
 */
public record AdvertInterval(int centiseconds) {

    /** The default of both versions. */
    public static final AdvertInterval ONE_SECOND = new AdvertInterval(100);

    /** Maximum of the 12-bit Max Advertise Interval field (RFC 9568 section 5.2.7): 40.95 s. */
    public static final int MAX_V3_CENTISECONDS = 0x0FFF;

    /** Maximum of the 8-bit Adver Int field (RFC 3768 section 5.3.7). */
    public static final int MAX_V2_SECONDS = 0xFF;

    private static final int CENTISECONDS_PER_SECOND = 100;
    private static final long NS_PER_CENTISECOND = 10_000_000;

    /** Rejects zero and values too large for either version. */
    public AdvertInterval {
        Check.argument(
                centiseconds >= 1 && centiseconds <= MAX_V2_SECONDS * CENTISECONDS_PER_SECOND,
                "advert interval must be 0.01 s to 255 s");
    }

    public static AdvertInterval ofSeconds(int seconds) {
        return new AdvertInterval(Math.multiplyExact(seconds, CENTISECONDS_PER_SECOND));
    }

    /**
     * Returns whether the version can represent the interval: whole seconds from 1 to 255 in
     * version 2, up to 40.95 s in version 3.
     */
    public boolean fits(VrrpVersion version) {
        return switch (version) {
            case V2 -> centiseconds % CENTISECONDS_PER_SECOND == 0;
            case V3 -> centiseconds <= MAX_V3_CENTISECONDS;
        };
    }

    /** Returns whole seconds, which is exact if the interval fits version 2. */
    public int seconds() {
        return centiseconds / CENTISECONDS_PER_SECOND;
    }

    /** Returns the interval in nanoseconds. */
    public long ns() {
        return centiseconds * NS_PER_CENTISECOND;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%d.%02d s",
                centiseconds / CENTISECONDS_PER_SECOND,
                centiseconds % CENTISECONDS_PER_SECOND);
    }
}
