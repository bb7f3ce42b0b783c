package io.aplomb.platform.rehearsal;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The answers for one page in the stages of a rehearsal. A stage that was not reached has none.
 *
 * @param path without the query, which can have a user's token
 * @param named whether the user has named it, so that it must work even if it is new
 * @param before the former version on the former schema
 * @param migrated the former version after the release commands, before any instance is replaced
 * @param after the new version
 * @param rolledBack the former version after the rollback
 */
public record PageResult(
        String application,
        String path,
        boolean named,
        Answer before,
        Optional<Answer> migrated,
        Optional<Answer> after,
        Optional<Answer> rolledBack) {

    /** Returns what has become worse in the former version, if anything has. */
    Optional<String> formerProblem() {
        // The drill's clients run during the first of these stages, so its time is not compared.
        return Stream.of(
                        migrated.filter(answer -> answer.isBrokenSince(before)),
                        rolledBack.filter(this::isWorse))
                .flatMap(Optional::stream)
                .findFirst()
                .map(this::describe);
    }

    /**
     * Returns what has become worse in the new version, if anything has.
     *
     * @param all the pages of the rehearsal; of those with one named path, one must work
     */
    Optional<String> newProblem(List<PageResult> all) {
        boolean missing =
                named
                        && all.stream()
                                .filter(other -> other.path.equals(path))
                                .noneMatch(other -> other.after.filter(Answer::works).isPresent());
        return after.filter(answer -> missing || isWorse(answer)).map(this::describe);
    }

    private boolean isWorse(Answer answer) {
        return answer.isBrokenSince(before) || answer.isMuchSlowerThan(before);
    }

    private String describe(Answer answer) {
        return answer.isMuchSlowerThan(before)
                ? "%s (%d ms instead of %d)".formatted(path, answer.fastestMs(), before.fastestMs())
                : "%s (%s)".formatted(path, answer.text());
    }
}
