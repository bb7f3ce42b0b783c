package io.aplomb.daemon.status;

import io.aplomb.api.verdict.PlatformProblem;
import io.aplomb.api.verdict.PlatformProblem.Impact;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.api.verdict.PlatformVerdict.PartSummary;
import io.aplomb.api.verdict.PlatformVerdict.RedundancyState;
import io.aplomb.base.TextTable;
import java.util.ArrayList;
import java.util.List;

/** The text of a verdict: its first line, its problems, and a line for each part. */
public final class VerdictText {
    private VerdictText() {}

    /**
     * The level that begins the text. The levels and their exit codes are those of a Nagios plugin.
     */
    enum Level {
        OK,
        WARNING,
        CRITICAL,
        UNKNOWN;

        static Level of(PlatformVerdict verdict) {
            return switch (verdict.state()) {
                case DOWN -> CRITICAL;
                case UNKNOWN -> UNKNOWN;
                case SERVING, STANDBY ->
                        verdict.problems().stream()
                                        .allMatch(problem -> problem.impact() == Impact.NOTICE)
                                ? OK
                                : WARNING;
            };
        }

        int exitCode() {
            return switch (this) {
                case OK -> 0;
                case WARNING -> 1;
                case CRITICAL -> 2;
                case UNKNOWN -> 3;
            };
        }
    }

    /** Returns the text for a cluster or a machine. */
    public static String of(String name, PlatformVerdict verdict) {
        List<List<String>> rows = new ArrayList<>();
        for (PartSummary part : verdict.parts()) {
            String label =
                    part.name().equals(part.kind()) ? part.kind() : part.kind() + " " + part.name();
            rows.add(
                    StatusText.printable(
                            List.of(label.strip() + ":", part.state(), part.detail())));
        }
        return withoutParts(name, verdict) + (rows.isEmpty() ? "" : "\n" + TextTable.of(rows));
    }

    static String withoutParts(String name, PlatformVerdict verdict) {
        StringBuilder text =
                new StringBuilder(
                        "%s: %s %s\n".formatted(Level.of(verdict), name, condition(verdict)));
        if (!verdict.problems().isEmpty()) {
            text.append("\nProblems:\n");
        }
        for (PlatformProblem problem : verdict.problems()) {
            text.append(printable(problem).indent(2));
            problem.related().forEach(related -> text.append(printable(related).indent(4)));
            text.append("    run: ").append(problem.command()).append('\n');
        }
        return text.toString();
    }

    private static String condition(PlatformVerdict verdict) {
        if (verdict.isBeingSetUp()) {
            return "is being set up";
        } else if (verdict.showsOnlyMaintenance()) {
            return "serves only its maintenance page";
        }
        String redundancy =
                switch (verdict.redundancy()) {
                    case REDUNDANT -> ", and is redundant";
                    case NOT_REDUNDANT -> ", but is not redundant";
                    case UNKNOWN -> ", and is not in a cluster";
                };
        return switch (verdict.state()) {
            case SERVING -> {
                if (!verdict.parts().isEmpty()) {
                    yield "is serving" + redundancy;
                }
                yield verdict.redundancy() == RedundancyState.UNKNOWN
                        ? "is running" + redundancy
                        : "is running, but has no application, database or resource";
            }
            case STANDBY -> "is the standby site" + redundancy;
            case DOWN -> "has an outage";
            case UNKNOWN -> "cannot be judged from this machine; try another";
        };
    }

    /** Replaces control characters, because a problem can quote a remote server. */
    private static String printable(PlatformProblem problem) {
        return problem.text().replaceAll("[\\p{Cc}&&[^\\n]]", " ");
    }
}
