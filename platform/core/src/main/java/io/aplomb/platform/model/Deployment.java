package io.aplomb.platform.model;

import io.aplomb.api.platform.WritablePaths;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What is deployed together with an application's server. Immutable.
 *
 * @param dependencies the step before the build, whose result several releases share
 * @param build the command that prepares the files on each machine
 * @param release the shell command that runs on one machine before a rollout
 * @param lockTimeoutS the time for which that command may wait for a table, if the file sets it
 * @param mask the shell command that removes personal data from a copy for a staging platform
 * @param extensions the PostgreSQL extensions of its database
 * @param packages the further Debian packages of its machines
 * @param requires the least versions of languages, such as {@code node >= 22}
 * @param writable the places in which it may write
 */
public record Deployment(
        Optional<Dependencies> dependencies,
        Optional<BuildCommand> build,
        Optional<String> release,
        Optional<Integer> lockTimeoutS,
        Optional<String> mask,
        List<Worker> workers,
        List<Job> jobs,
        Optional<StaticFiles> staticFiles,
        List<String> extensions,
        List<String> packages,
        List<String> requires,
        Limits limits,
        WritablePaths writable) {
    /** Returns a copy without limits. */
    Deployment unlimited() {
        return new Deployment(
                dependencies,
                build,
                release,
                lockTimeoutS,
                mask,
                workers,
                jobs,
                staticFiles,
                extensions,
                packages,
                requires,
                Limits.NONE,
                writable);
    }

    /**
     * Returns an earlier deployment, with the present paths and port of the static files, which the
     * balancers know.
     */
    Deployment returnedTo(Deployment earlier) {
        Optional<StaticFiles> served = staticFiles;
        if (served.isPresent()
                && earlier.staticFiles.isPresent()
                && served.get()
                        .directories
                        .keySet()
                        .equals(earlier.staticFiles.get().directories.keySet())) {
            served =
                    Optional.of(
                            new StaticFiles(
                                    earlier.staticFiles.get().directories, served.get().port));
        }
        return new Deployment(
                earlier.dependencies,
                earlier.build,
                earlier.release,
                earlier.lockTimeoutS,
                mask,
                earlier.workers,
                earlier.jobs,
                served,
                extensions,
                earlier.packages,
                earlier.requires,
                earlier.limits,
                writable.returnedTo(earlier.writable));
    }

    /**
     * A shell command that writes files for a release.
     *
     * @param variables the names of those that it uses without naming them, each of which can end
     *     with {@code *}
     */
    public record BuildCommand(String line, List<String> variables) {
        /** Any program may need these, and they are changed seldom. */
        private static final Pattern ALWAYS_USED =
                Pattern.compile("PATH|LANG|(?i:(https?|no)_proxy)");

        /** Returns whether the command gets a variable, and so depends on its value. */
        public boolean uses(String name) {
            return ALWAYS_USED.matcher(name).matches()
                    || Pattern.compile("\\$\\{?" + Pattern.quote(name) + "\\b").matcher(line).find()
                    || variables.stream()
                            .anyMatch(pattern ->
                                    pattern.endsWith("*")
                                            ? name.startsWith(pattern.replace("*", ""))
                                            : name.equals(pattern));
        }
    }

    /**
     * The installation of what an application depends on. The paths are relative to its files.
     *
     * @param inputs the files and directories that the command reads
     * @param keep those that it writes, of which each build gets a copy
     */
    public record Dependencies(BuildCommand command, List<String> inputs, List<String> keep) {}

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
     * @param count the number on each machine
     * @param health a shell command that exits with 0 while the worker is healthy
     * @param stopTimeoutS the time between SIGTERM and SIGKILL
     */
    public record Worker(
            String name,
            String command,
            boolean single,
            int count,
            Optional<String> health,
            int stopTimeoutS) {}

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
