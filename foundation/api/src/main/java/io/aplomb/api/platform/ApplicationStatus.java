package io.aplomb.api.platform;

import io.aplomb.api.platform.ClusterOverview.ResourceStatus;
import java.util.List;
import java.util.Objects;

/**
 * Immutable status of an application of a platform file. Times are in epoch milliseconds, and 0
 * stands for never.
 *
 * @param release the number of the release in use; 0 during a rollout
 * @param maintenance whether the balancers show its maintenance page
 * @param instances its servers, including those of its static files
 * @param releases those that are kept and those that have failed, the newest first
 */
public record ApplicationStatus(
        String name,
        int release,
        long releasedAtMs,
        boolean maintenance,
        List<ResourceStatus> instances,
        List<ResourceStatus> workers,
        List<JobStatus> jobs,
        List<ReleaseStatus> releases) {

    public ApplicationStatus {
        instances = List.copyOf(instances);
        workers = List.copyOf(workers);
        jobs = List.copyOf(jobs);
        releases = List.copyOf(Objects.requireNonNullElse(releases, List.of()));
    }

    /**
     * A release, or the attempt at one.
     *
     * @param number 0 if it has failed
     * @param commit the Git commit with its subject; empty if it is unknown
     * @param failure why it has failed; empty if it has not
     */
    public record ReleaseStatus(
            int number, long atMs, String author, String commit, String failure) {}

    /**
     * Status of a scheduled job, with its last run.
     *
     * @param failure how that run has failed; empty if it has not
     * @param missedAtMs the last due time that had no run
     */
    public record JobStatus(
            String id,
            long startedAtMs,
            String machine,
            boolean running,
            String failure,
            long missedAtMs) {}
}
