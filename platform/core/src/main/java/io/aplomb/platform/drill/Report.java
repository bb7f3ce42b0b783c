package io.aplomb.platform.drill;

import java.util.List;
import java.util.Optional;

/**
 * The result of a drill. Its JSON form has the names of the components.
 *
 * @param platform the name of the platform
 * @param startedAt the start, in ISO 8601
 * @param slowMs the time above which a request counts as slow
 * @param notTried what the drill has left out, and why
 */
public record Report(
        String platform, String startedAt, long slowMs, List<Trial> trials, List<String> notTried) {
    /** Copies the lists. */
    public Report {
        trials = List.copyOf(trials);
        notTried = List.copyOf(notTried);
    }

    /**
     * The measurements of one event, from just before it until the redundancy is back.
     *
     * @param kind the label of its {@link Fault.Kind}
     * @param writes empty without a database
     * @param recoveryMs the time until every part was in service again
     * @param problem what had not recovered when the drill gave up, or empty
     */
    public record Trial(
            String kind,
            String event,
            Requests requests,
            Optional<Writes> writes,
            long recoveryMs,
            String problem) {}

    /**
     * The HTTP requests of a trial. None is retried.
     *
     * @param failed those without a response, or with a status of 500 or more
     * @param slow those that succeeded slowly
     * @param outageMs the total time in which requests were failing or slow
     * @param longestMs the duration of the slowest request
     * @param firstFailure the reason of the first failure, or empty
     */
    public record Requests(
            long sent,
            long failed,
            long slow,
            long outageMs,
            long longestMs,
            String firstFailure) {}

    /**
     * The database writes of a trial.
     *
     * @param pauseMs the longest time between two acknowledged writes
     * @param lost the acknowledged writes that the primary lacks afterwards
     */
    public record Writes(long acknowledged, long pauseMs, long lost) {}

    /** Returns the number of acknowledged writes that were lost. */
    public long lostWrites() {
        return trials.stream()
                .flatMap(each -> each.writes().stream())
                .mapToLong(Writes::lost)
                .sum();
    }

    /** Returns whether the platform recovered from every event, and lost no acknowledged write. */
    public boolean passed() {
        return lostWrites() == 0 && trials.stream().allMatch(each -> each.problem().isEmpty());
    }
}
