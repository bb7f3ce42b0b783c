package io.aplomb.cluster.agent;

/**
 * Immutable record of a finished operation run.
 *
 * @param rc the exit code, as defined by {@link Ocf}
 * @param ranAtS the time of the run in seconds since the epoch
 * @param executedMs the duration
 * @param output the tail of its standard output
 * @param error the tail of its standard error
 */
public record PastRun(
        String resource,
        String operation,
        long intervalMs,
        int rc,
        String exitReason,
        long ranAtS,
        long executedMs,
        String output,
        String error) {

    boolean hasSameResult(PastRun other) {
        return operation.equals(other.operation)
                && intervalMs == other.intervalMs
                && rc == other.rc
                && exitReason.equals(other.exitReason)
                && output.equals(other.output)
                && error.equals(other.error);
    }

    PastRun truncated(int characters) {
        return new PastRun(
                resource,
                operation,
                intervalMs,
                rc,
                exitReason,
                ranAtS,
                executedMs,
                tail(output, characters),
                tail(error, characters));
    }

    private static String tail(String text, int characters) {
        return text.substring(Math.max(0, text.length() - characters));
    }
}
