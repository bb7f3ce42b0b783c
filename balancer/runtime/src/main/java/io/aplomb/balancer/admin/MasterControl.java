package io.aplomb.balancer.admin;

import java.util.List;

/**
 * What the master socket steers and shows. HAProxy has a master process that replaces its workers;
 * here one process replaces its configuration, and tells of both roles. Any thread.
 */
public interface MasterControl {

    /**
     * How the process stands.
     *
     * @param reloads all that were asked for
     * @param failed those that were refused, since the last that was not
     * @param uptimeS since the start
     * @param configurationAgeS since the configuration in force was taken up
     */
    record Standing(int reloads, int failed, long uptimeS, long configurationAgeS) {}

    Standing standing();

    /**
     * The process of a {@code program} section.
     *
     * @param reloads that it has outlived
     * @param leaving whether it was told to end
     */
    record Child(long processId, String name, int reloads, long uptimeS, boolean leaving) {}

    /** Those that run. */
    List<Child> programs();

    /**
     * What a reload, or the start, came to.
     *
     * @param said what was printed about it, lines with their ends
     */
    record Outcome(boolean applied, String said) {}

    /** Reads the configuration again and waits until it is taken up or refused. */
    Outcome reload();

    /** The last reload, or the start. */
    Outcome last();
}
