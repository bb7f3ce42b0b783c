package io.aplomb.sites.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.storage.mirror.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A machine of a {@link SimulatedSite}, with what outlasts a restart of its daemon. */
final class SimulatedMachine {
    final String name;
    final SimulatedSite site;
    final Path state;

    String fingerprint;

    /** Whether the session that the store has for the node is still that of this machine. */
    boolean hasSession;

    /** Whether the database server accepts writes. */
    boolean primary;

    /** Whether the mirror's directory is without its write protection. */
    boolean directoryWritable;

    /** The mirror's run in progress, and the files that the source had at its start. */
    @Nullable Run run;

    BitSet listed = new BitSet();
    long offSinceMs;

    /** The time at which the daemon starts, if it is not running. */
    long startAtMs;

    private final SimulatedPair pair;
    private @Nullable SimulatedDaemon daemon;

    SimulatedMachine(SimulatedPair pair, SimulatedSite site, String name, Path state) {
        this.pair = pair;
        this.site = site;
        this.name = name;
        this.state = state;
        this.fingerprint = name;
    }

    boolean hasDaemon() {
        return daemon != null;
    }

    SimulatedDaemon daemon() throws IOException {
        if (daemon == null) {
            throw new IOException(name + " does not answer");
        }
        return daemon;
    }

    boolean runs(SimulatedDaemon process) {
        return daemon == process;
    }

    void startDaemonIfDue() throws IOException {
        if (daemon == null && pair.nowMs() >= startAtMs) {
            daemon = new SimulatedDaemon(pair, this);
            daemon.attach();
        }
    }

    /** Ends the daemon for a time. The server and the write protection stay as they are. */
    void killDaemon(long forMs) {
        daemon = null;
        run = null;
        startAtMs = Math.max(startAtMs, pair.nowMs() + forMs);
    }

    void powerOff(long forMs) {
        killDaemon(forMs);
        stopResources();
        hasSession = false;
        offSinceMs = pair.nowMs();
    }

    void stopResources() {
        primary = false;
        directoryWritable = false;
        run = null;
    }

    void applied(ClusterState now) {
        if (daemon != null) {
            daemon.applied(now);
        }
    }
}
