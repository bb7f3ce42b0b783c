package io.aplomb.platform.rehearsal;

import io.aplomb.platform.drill.Report;
import java.util.List;
import java.util.Optional;

/**
 * What a rehearsal has observed in its lab. Immutable.
 *
 * @param database empty if the platform has none
 * @param requests those of the drill's clients, during the change and the rollback
 * @param failedPaths the pages of those requests that have failed
 * @param rollback empty if the change has failed, or has released no application
 */
public record Measurements(
        Change change,
        List<ReleaseCommand> releaseCommands,
        Optional<Tables> database,
        List<PageResult> pages,
        Report.Requests requests,
        List<String> failedPaths,
        Optional<Rollback> rollback) {

    /**
     * The run of {@code apply}.
     *
     * @param durationMs without the time in which it has waited for the rehearsal's checks
     * @param failure its error, or empty
     * @param confirmations the names that it has needed
     * @param generatedSecrets the secrets that the backup lacks, and that have got random values
     */
    public record Change(
            int steps,
            long durationMs,
            String failure,
            List<String> confirmations,
            List<String> generatedSecrets) {}

    /**
     * The run of an application's release command.
     *
     * @param lastOutput its last lines if it has failed; otherwise none
     */
    public record ReleaseCommand(String application, long durationMs, List<String> lastOutput) {}

    /**
     * The effects of the change on the applications' tables.
     *
     * @param count the number of tables that were watched
     * @param failure why they were not watched all the time, or empty
     */
    public record Tables(
            int count,
            Optional<BlockedTimes.Blocked> reads,
            Optional<BlockedTimes.Blocked> writes,
            SchemaChange schema,
            String failure) {}

    /**
     * The run of {@code app rollback}, for each application that has got a new release.
     *
     * @param failure its error, or empty
     */
    public record Rollback(long durationMs, String failure) {}
}
