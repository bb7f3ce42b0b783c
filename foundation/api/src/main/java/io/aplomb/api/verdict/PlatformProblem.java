package io.aplomb.api.verdict;

import io.aplomb.api.platform.StatusValue;
import java.util.List;

/**
 * One problem of a platform. Immutable.
 *
 * @param values the values in its text, of which the first names the object that has the problem
 * @param machine the machine whose part is out of service; empty if there is no single one
 * @param text its description in English
 * @param command the command that corrects or explains it
 * @param related its consequences, which are not more severe
 */
public record PlatformProblem(
        Impact impact,
        ProblemKind kind,
        List<String> values,
        String machine,
        String text,
        String command,
        List<PlatformProblem> related) {
    /** Copies the lists. */
    public PlatformProblem {
        values = List.copyOf(values);
        related = List.copyOf(related);
    }

    /** Returns the name of the object that has the problem; empty if there is none. */
    public String subject() {
        return values.isEmpty() ? "" : values.getFirst();
    }

    /** Returns the text, followed by the command. */
    public String withCommand() {
        return text + "; run: " + command;
    }

    /** The effect of a problem, in the order of falling severity. */
    public enum Impact implements StatusValue {
        /** Clients get errors. */
        OUTAGE,
        /** Clients are served, but the problem needs attention. */
        WARNING,
        /** An administrator has asked for this state, or it passes by itself. */
        NOTICE;

        @Override
        public String toString() {
            return StatusValue.label(this);
        }
    }
}
