package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.Resolvers.Hold;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The records that count for one question: the last good answer outlives a missing record and an
 * error as long as {@code hold} says. Times are milliseconds of a monotonic clock.
 */
final class HeldRecords {

    private record Seen(Found found, long atMs) {}

    private final Hold hold;
    private final Map<Object, Seen> records = new LinkedHashMap<>();
    private long lastGoodMs;
    private Answer.@Nullable Problem problem;

    /** What was lost comes back only with a good answer, not with an error that is held longer. */
    private boolean lost;

    /** Errors are held from now on, though nothing good was heard yet. */
    HeldRecords(Hold hold, long nowMs) {
        this.hold = hold;
        this.lastGoodMs = nowMs;
    }

    void hear(Answer answer, long nowMs) {
        if (isLost(nowMs)) {
            records.clear();
            lost = true;
        }
        switch (answer) {
            case Answer.Records(List<Found> found) -> {
                lost = false;
                problem = null;
                lastGoodMs = nowMs;
                found.forEach(each -> records.put(each.identity(), new Seen(each, nowMs)));
                records.values()
                        .removeIf(
                                seen ->
                                        seen.atMs() < nowMs
                                                && nowMs - seen.atMs() >= hold.obsoleteMs());
            }
            case Answer.Failure(Answer.Problem why) -> problem = why;
        }
    }

    /** Those that count now. */
    List<Found> at(long nowMs) {
        return isLost(nowMs) ? List.of() : records.values().stream().map(Seen::found).toList();
    }

    /** Whether an error has outlasted its hold. */
    boolean isLost(long nowMs) {
        return lost || (problem != null && nowMs - lastGoodMs >= holdMs(problem));
    }

    /** The error heard since the last good answer. */
    Optional<Answer.Problem> problem() {
        return Optional.ofNullable(problem);
    }

    private long holdMs(Answer.Problem why) {
        return switch (why) {
            case ABSENT -> hold.absentMs();
            case REFUSED -> hold.refusedMs();
            case TIMEOUT -> hold.timeoutMs();
            case EMPTY, OTHER -> hold.otherMs();
        };
    }
}
