package io.aplomb.databases.server;

import io.aplomb.databases.failover.Change;
import io.aplomb.databases.model.OtherVersion;
import io.aplomb.databases.model.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The part of an upgrade to another major version that happens on one node. Any thread may call a
 * method other than {@link #convert}. A long one returns soon after an interrupt.
 */
public interface Upgrader {
    /**
     * A node's findings before an upgrade.
     *
     * @param version the major version that it runs
     * @param kept the directory in which the data of that version will be kept
     * @param obstacles the reasons why it cannot be upgraded, each with its remedy
     */
    record Findings(int version, long sizeBytes, String kept, List<String> obstacles) {}

    /** Examines the running server, and the programs of the target. Changes nothing. */
    Findings inspect(OtherVersion target) throws IOException, InterruptedException;

    /**
     * Upgrades a copy of the running primary, starts it and deletes it. Then does the work that
     * would otherwise prolong {@link #convert}.
     *
     * @return the time that the conversion of the copy has taken
     */
    Duration rehearse(OtherVersion target, Consumer<String> progress)
            throws IOException, InterruptedException;

    /**
     * Ends the primary's writes as {@link DatabaseServer#handOver} does, and writes a copy of its
     * data in the format of the planned version. The thread of the steps calls it.
     *
     * @throws IOException if it fails; the server is then the primary as before, or is stopped
     */
    Change.Upgraded convert(Phase.SwitchingOver switchover)
            throws IOException, InterruptedException;

    /** Collects the statistics of the primary's query planner. */
    void analyze(Consumer<String> progress) throws IOException, InterruptedException;

    /** Returns whether this node has the data and the programs of the former version. */
    boolean canRollBack() throws IOException, InterruptedException;

    /**
     * Deletes the data of a version that is not in use, and what an interrupted upgrade has left.
     */
    void discard(OtherVersion other) throws IOException, InterruptedException;
}
