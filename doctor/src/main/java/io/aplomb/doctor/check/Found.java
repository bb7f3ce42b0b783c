package io.aplomb.doctor.check;

import io.aplomb.base.Check;
import io.aplomb.doctor.check.Problem.Severity;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A problem where it was found.
 *
 * @param values what the texts of the problem have in braces, by name
 */
public record Found(Problem problem, Severity severity, Map<String, String> values) {
    /** Keeps a copy. */
    public Found {
        values = Map.copyOf(values);
    }

    /**
     * One as bad as its kind is.
     *
     * @param namesAndValues in turn
     */
    public static Found of(Problem problem, Object... namesAndValues) {
        return as(problem, problem.severity(), namesAndValues);
    }

    /** One that is as bad as is said. */
    public static Found as(Problem problem, Severity severity, Object... namesAndValues) {
        Check.argument(namesAndValues.length % 2 == 0, "each name has a value");
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i].toString(), namesAndValues[i + 1].toString());
        }
        return new Found(problem, severity, values);
    }
}
