package io.aplomb.platform.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is deployed together with an application's server. Immutable.
 *
 * @param build the shell command that prepares the files on each machine
 * @param release the shell command that runs on one machine before a rollout
 * @param extensions the PostgreSQL extensions of its database
 */
public record Deployment(
        Optional<String> build,
        Optional<String> release,
        List<Worker> workers,
        List<Job> jobs,
        Optional<StaticFiles> staticFiles,
        List<String> extensions,
        Limits limits) {
    /** Returns a copy without limits. */
    Deployment unlimited() {
        return new Deployment(build, release, workers, jobs, staticFiles, extensions, Limits.NONE);
    }

    /**
     * The resources that each instance, worker and command may use.
     *
     * @param memory a size, such as {@code 512M}
     * @param cpu a share of one processor's time, such as {@code 150%}
     */
    public record Limits(Optional<String> memory, Optional<String> cpu) {
        /** No limits. */
        public static final Limits NONE = new Limits(Optional.empty(), Optional.empty());
    }

    /**
     * A process that serves no HTTP.
     *
     * @param single whether the cluster runs one, instead of one on each of the application's
     *     machines
     * @param stopTimeoutS the time between SIGTERM and SIGKILL
     */
    public record Worker(String name, String command, boolean single, int stopTimeoutS) {}

    /**
     * A command that runs on a schedule.
     *
     * @param schedule the five time fields of crontab(5)
     */
    public record Job(
            String name, String command, String schedule, String timeZone, int timeoutS) {}

    /**
     * The files that are served without the application.
     *
     * @param directories by the prefix of the requests' paths
     * @param port the port of the file server on each of the application's machines
     */
    public record StaticFiles(Map<String, String> directories, int port) {}
}
