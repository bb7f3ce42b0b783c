package io.aplomb.sites.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The period in which a site last accepted writes, and the divergences of both sites. Times are in
 * milliseconds since 1970. Immutable.
 *
 * @param epoch the last one in which the site has had the ticket; 0 for none but the first
 * @param sinceMs when the site last received the ticket; 0 if it has had it from the start, or
 *     never
 * @param untilMs the last time since then at which it was writable without an answer from the other
 *     site; 0 for none
 * @param divergences the latest ones, by rising epoch
 */
public record Writes(long epoch, long sinceMs, long untilMs, List<Divergence> divergences) {

    /** The value of a site that has just been linked. */
    static final Writes NONE = new Writes(0, 0, 0, List.of());

    /** The records are part of every commit and report. Each needs a takeover with a loss. */
    private static final int MAX_DIVERGENCES = 10;

    /** Sorts the list, and drops its oldest entries. */
    public Writes {
        divergences =
                divergences.stream()
                        .sorted(Comparator.comparingLong(Divergence::epoch))
                        .skip(Math.max(0, divergences.size() - MAX_DIVERGENCES))
                        .toList();
    }

    /** Returns the divergence of an epoch. */
    public Optional<Divergence> find(long lostEpoch) {
        return divergences.stream().filter(each -> each.epoch() == lostEpoch).findFirst();
    }

    /** Returns the divergences in which both sites wrote, and that nobody has acknowledged. */
    public List<Divergence> unacknowledged() {
        return divergences.stream()
                .filter(each -> each.state() == Divergence.State.CONCURRENT)
                .toList();
    }

    /** Returns a copy with another period. */
    public Writes withPeriod(long heldEpoch, long fromMs, long toMs) {
        return new Writes(heldEpoch, fromMs, toMs, divergences);
    }

    /** Returns a copy that has a divergence, in place of any of the same epoch. */
    public Writes with(Divergence changed) {
        Stream<Divergence> others =
                divergences.stream().filter(each -> each.epoch() != changed.epoch());
        return new Writes(
                epoch, sinceMs, untilMs, Stream.concat(others, Stream.of(changed)).toList());
    }
}
