package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import java.util.List;

/**
 * Tracked processes: a {@code vrrp_track_process} block.
 *
 * @param command the name as in {@code /proc/PID/comm} (only the first 15 bytes count), or the
 *     first argument if the command line is compared
 * @param parameters arguments to compare according to {@code parameterMatch}
 * @param fullCommand whether to compare the command line instead of only the name
 * @param weight default for references without their own weight, -254 to 254; 0 unless configured
 *     (although the manual says 1)
 * @param quorum minimum number of matching processes
 * @param quorumMax maximum number of matching processes, or {@link Integer#MAX_VALUE} for no limit
 * @param forkDelayNs how long the quorum must be met before the item is up
 * @param terminateDelayNs how long the quorum must be lost before the item is down
 */
public record TrackProcess(
        String name,
        String command,
        List<String> parameters,
        ParameterMatch parameterMatch,
        boolean fullCommand,
        int weight,
        boolean reverse,
        int quorum,
        int quorumMax,
        long forkDelayNs,
        long terminateDelayNs,
        SourcePosition position) {

    public TrackProcess {
        parameters = List.copyOf(parameters);
    }

    /** Mode for comparing a process's arguments with the configured ones. */
    public enum ParameterMatch {
        /** Arguments are ignored. */
        NONE,
        /** The arguments must match exactly. */
        EXACT,
        /** The first arguments must match exactly; more may follow. */
        PARTIAL,
        /**
         * Like {@link #PARTIAL}, but the last configured argument may be a prefix of the actual
         * one.
         */
        INITIAL
    }
}
