package io.aplomb.storage.backup.node;

import io.aplomb.api.admin.Outcome;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.storage.backup.DestinationSpec;
import io.aplomb.storage.backup.JobSpec;
import java.io.IOException;
import java.util.Map;

/**
 * The administration of a cluster's backups. Each method blocks until its work is done, and can be
 * repeated after an interruption.
 */
public interface BackupAdmin {
    /** The program that serves this interface. */
    String PROGRAM = "backup";

    /**
     * Creates a destination and its repository, unless they exist. One with that name and another
     * location or secret is a conflict.
     */
    Outcome ensureDestination(DestinationSpec spec)
            throws CommandFailure, IOException, InterruptedException;

    /**
     * Creates a job unless it exists, and makes a backup unless it has one. A job with that name is
     * a conflict if it has another source or destination, or another value of one of the given
     * options. The job remains if the backup fails.
     */
    Outcome ensureJob(JobSpec spec) throws CommandFailure, IOException, InterruptedException;

    /** Sets options of a job, by label. */
    void configure(String job, Map<String, String> options)
            throws CommandFailure, IOException, InterruptedException;

    /**
     * Cancels the runs of a job and removes it, if it exists. Its snapshots stay in the repository.
     */
    void removeJob(String job) throws CommandFailure, IOException, InterruptedException;
}
