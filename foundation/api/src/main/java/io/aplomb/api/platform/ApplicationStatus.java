package io.aplomb.api.platform;

import io.aplomb.api.platform.ClusterOverview.ResourceStatus;
import java.util.List;

/**
 * Immutable status of an application of a platform file. Times are in epoch milliseconds, and 0
 * stands for never.
 *
 * @param release the number of the release in use; 0 during a rollout
 * @param maintenance whether the balancers show its maintenance page
 * @param instances its servers, including those of its static files
 */
public record ApplicationStatus(
        String name,
        int release,
        long releasedAtMs,
        boolean maintenance,
        List<ResourceStatus> instances,
        List<ResourceStatus> workers,
        List<JobStatus> jobs) {

    public ApplicationStatus {
        instances = List.copyOf(instances);
        workers = List.copyOf(workers);
        jobs = List.copyOf(jobs);
    }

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
