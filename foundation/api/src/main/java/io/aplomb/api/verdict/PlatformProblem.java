package io.aplomb.api.verdict;

import io.aplomb.api.platform.StatusValue;
import java.util.List;

/**
 * One problem of a platform. Immutable.
 *
 * @param values the values in its text, of which the first names the object that has the problem
 * @param text its description in English
 * @param command the command that corrects or explains it
 * @param related its consequences, which are not more severe
 */
public record PlatformProblem(
        Impact impact,
        ProblemKind kind,
        List<String> values,
        String text,
        String command,
        List<PlatformProblem> related) {
    /** Copies the lists. */
    public PlatformProblem {
        values = List.copyOf(values);
        related = List.copyOf(related);
    }

    /** The effect of a problem, in the order of falling severity. */
    public enum Impact implements StatusValue {
        /** Clients get errors. */
        OUTAGE,
        /** Clients are served, but the problem needs attention. */
        WARNING,
        /** An administrator has asked for this state. */
        NOTICE;

        @Override
        public String toString() {
            return StatusValue.label(this);
        }
    }
}
