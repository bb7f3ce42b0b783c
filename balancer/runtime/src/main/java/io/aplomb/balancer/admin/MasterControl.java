package io.aplomb.balancer.admin;

import java.util.List;

/**
 * Operations and status behind the master socket. HAProxy has a master process that replaces its
 * workers; here a worker replaces its configuration, and may also be its own master. Thread-safe.
 */
public interface MasterControl {

    /**
     * Status of the process.
     *
     * @param reloads total number of requested reloads
     * @param failed number of failed reloads since the last successful one
     * @param uptimeS seconds since startup
     * @param configurationAgeS seconds since the active configuration was applied
     */
    record Status(int reloads, int failed, long uptimeS, long configurationAgeS) {}

    Status status();

    /** Returns the PID of the master. Does not block. */
    default long processId() {
        return ProcessHandle.current().pid();
    }

    /** Returns whether the last reload failed. Does not block. */
    default boolean reloadFailed() {
        return status().failed() > 0;
    }

    /**
     * The process of a {@code program} section.
     *
     * @param reloads number of reloads that it has survived
     * @param stopping whether it has been asked to terminate
     */
    record Child(long processId, String name, int reloads, long uptimeS, boolean stopping) {}

    /** Returns the running programs. */
    List<Child> programs();

    /**
     * Result of a reload or of startup.
     *
     * @param output the messages printed, including line terminators
     */
    record Outcome(boolean applied, String output) {}

    /** Rereads the configuration and blocks until it has been applied or rejected. */
    Outcome reload();

    /** Returns the result of the last reload, or of startup if there has been none. */
    Outcome last();
}
