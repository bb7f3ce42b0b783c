package io.aplomb.storage.backup.node;

import io.aplomb.api.admin.Counters;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.backup.Gap;
import io.aplomb.storage.backup.Moment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The steps from which a restore of an application is made. Each method blocks until its work is
 * done, and can be repeated after an interruption.
 */
public interface RestoreAdmin {
    /**
     * A temporary server on this machine, on a restored copy of a database.
     *
     * @param socket as the engine's client names it
     */
    record Copy(int id, Path socket) {}

    /** A restored data directory, which waits on a node beside the live one. */
    record Staged(String job, String node, String description) {}

    /** Returns the latest state that the backups have up to a moment, or fails if there is none. */
    Moment find(Moment wanted) throws CommandFailure, IOException, InterruptedException;

    /** Returns the gap between the backups of files that has a moment which has been found. */
    Gap gap(Moment files) throws CommandFailure, IOException, InterruptedException;

    /** Makes the present state of a job's source restorable. Nothing may write to it meanwhile. */
    Moment save(String job) throws CommandFailure, IOException, InterruptedException;

    /**
     * Starts a read-only server on a state of a database. It is removed by {@link #close}, and when
     * the calling process ends.
     *
     * @param passwords the owners that can log in to it, by name
     */
    Copy open(Moment moment, Map<String, String> passwords)
            throws CommandFailure, IOException, InterruptedException;

    /** Stops and removes a copy. */
    void close(Copy copy) throws CommandFailure, IOException, InterruptedException;

    /**
     * Returns the counters of the primary of a job's set.
     *
     * @param databases empty for all
     */
    Counters counters(String job, List<String> databases)
            throws CommandFailure, IOException, InterruptedException;

    /** Like {@link #counters}, for an earlier state, which it must restore for that. */
    Counters countersAt(Moment moment, List<String> databases)
            throws CommandFailure, IOException, InterruptedException;

    /** Advances those counters of a job's set that are behind these. */
    void advance(String job, Counters issued)
            throws CommandFailure, IOException, InterruptedException;

    /** Restores an earlier state of a set beside its data. All its members must be online. */
    Staged stageServer(Moment moment) throws CommandFailure, IOException, InterruptedException;

    /** Stops a set, and starts it from that state. A repetition must stage it again. */
    void replaceServer(Staged staged) throws CommandFailure, IOException, InterruptedException;

    /** Returns a directory of a job's source to an earlier state, and removes its later files. */
    void replaceFiles(Moment moment, String directory)
            throws CommandFailure, IOException, InterruptedException;

    /** Deletes the keys of a job's Valkey. */
    void clearKeys(String job) throws CommandFailure, IOException, InterruptedException;

    /** Replaces the keys of a Valkey by those of a backup. */
    void replaceKeys(Moment moment) throws CommandFailure, IOException, InterruptedException;

    /** Returns those of some secrets of which the applications had other values at a moment. */
    List<String> changedSecrets(Moment moment, List<String> names)
            throws CommandFailure, IOException, InterruptedException;

    /**
     * Gives some secrets the values of a moment, without a rollout.
     *
     * @param names as for {@link #changedSecrets}
     * @param kept those among them that keep their present values
     */
    void replaceSecrets(Moment moment, List<String> names, List<String> kept)
            throws CommandFailure, IOException, InterruptedException;
}
