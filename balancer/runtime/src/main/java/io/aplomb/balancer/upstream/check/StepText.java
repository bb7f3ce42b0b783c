package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.CheckStep.Expectation;
import io.aplomb.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Formatter for the description of a step in check results, in HAProxy's wording.
 *
 * @param number the step number from 1, or 0 for the implicit connection of a script without {@code
 *     connect}
 * @param scripted whether the steps are {@code tcp-check} rules; other steps are rarely described
 */
record StepText(int number, @Nullable String comment, boolean scripted) {
    /** Describes the step at which the connection failed or timed out. */
    String location(CheckStep step) {
        if (!scripted) {
            return "";
        }
        if (number == 0) {
            return " at initial connection step of tcp-check";
        }
        String what =
                switch (step) {
                    case CheckStep.Connect to ->
                            to.port() > 0 ? "connect port " + to.port() : "connect";
                    case CheckStep.Expect expect ->
                            "expect " + kind(expect.expectation()) + operand(expect.expectation());
                    default -> "send";
                };
        return " at step %d of tcp-check (%s)%s".formatted(number, what, quotedComment());
    }

    String mismatch(CheckStep.Expect step) {
        if (!scripted) {
            return "";
        }
        Expectation wanted = step.expectation();
        return "TCPCHK %s content%s at step %d"
                .formatted(
                        step.negated() ? "matched unwanted" : "did not match",
                        wanted instanceof Expectation.Text
                                ? operand(wanted)
                                : " (" + kind(wanted) + ")",
                        number);
    }

    String empty() {
        return "TCPCHK got an empty response at step " + number + quotedComment();
    }

    String success() {
        return scripted && number > 0 ? "(tcp-check)" : "";
    }

    String commented(String info) {
        return comment == null ? info : info + " comment: " + comment;
    }

    private String quotedComment() {
        return comment == null ? "" : " comment: '" + comment + "'";
    }

    private static String kind(Expectation expectation) {
        return switch (expectation) {
            case Expectation.Text _ -> "string";
            case Expectation.TextPattern _ -> "regex";
            case Expectation.TextFormat _ -> "log-format string";
            case Expectation.Binary _ -> "binary";
            case Expectation.BinaryPattern _ -> "binary regex";
            case Expectation.BinaryFormat _ -> "log-format binary";
            default -> throw new IllegalArgumentException("not a tcp-check rule: " + expectation);
        };
    }

    private static String operand(Expectation expectation) {
        return switch (expectation) {
            case Expectation.Text(Bytes text) -> " '" + ByteStrings.text(text.toArray()) + "'";
            case Expectation.Binary(Bytes bytes) -> " '" + ByteStrings.text(bytes.toArray()) + "'";
            default -> "";
        };
    }
}
