package io.aplomb.vip.vrrp.router;

/**
 * Detector that distinguishes a second Master from the last adverts of the former one.
 *
 * <p>A new Master may still receive an advert that the former Master sent before seeing the
 * takeover. A router that still advertises one interval later has not been receiving this router's
 * adverts.
 */
final class SplitBrainDetector {

    private static final long NEVER = Long.MIN_VALUE;

    private long lastAdvertNs = NEVER;

    /** Resets the detector on becoming Master. */
    void reset() {
        lastAdvertNs = NEVER;
    }

    /**
     * Records an advert from a lower-priority Master.
     *
     * @param masterForNs how long this router has been Master
     * @param silenceNs gap after which a further advert counts as a new episode
     * @return whether a split-brain episode starts
     */
    boolean startsEpisode(long nowNs, long masterForNs, long intervalNs, long silenceNs) {
        if (masterForNs <= intervalNs) {
            return false;
        }
        boolean newEpisode = lastAdvertNs == NEVER || nowNs - lastAdvertNs > silenceNs;
        lastAdvertNs = nowNs;
        return newEpisode;
    }
}
