package io.aplomb.storage.mirror;

import java.util.Optional;

/**
 * The identity mark in a directory of a mirror. Nothing is copied from or to a directory without
 * it. Times are in milliseconds since 1970 on the receiver's clock, and 0 means never. Immutable.
 *
 * @param end the {@linkplain End#number number} of the end
 * @param epoch the latest epoch in which the directory was used
 * @param copiedMs when the last complete run began; the copy has everything written before
 * @param verifiedMs when the last comparison of all contents began, or else the first run
 */
public record Mark(String identity, int end, long epoch, long copiedMs, long verifiedMs) {

    /** Returns the mark of a directory that holds no copy yet. */
    public static Mark of(Mirror mirror, End end) {
        return new Mark(mirror.settings().identity(), end.number(), mirror.epoch(), 0, 0);
    }

    /** Returns why the marked directory cannot serve as an end, or empty if it can. */
    public Optional<String> problem(Mirror mirror, End expected) {
        if (!mirror.settings().identity().equals(identity)) {
            return Optional.of("belongs to another mirror");
        }
        if (end != expected.number()) {
            return Optional.of("has the mark of the mirror's other end");
        }
        return epoch > mirror.epoch()
                ? Optional.of(
                        "was used in epoch %d, but this node knows only epoch %d"
                                .formatted(epoch, mirror.epoch()))
                : Optional.empty();
    }

    /**
     * Returns the mark after a complete run.
     *
     * @param comparedMs when the last comparison began, or 0 if there has been no further one
     */
    public Mark copied(long runEpoch, long startMs, long comparedMs) {
        long latestMs = Math.max(verifiedMs, comparedMs);
        return new Mark(identity, end, runEpoch, startMs, latestMs == 0 ? startMs : latestMs);
    }
}
