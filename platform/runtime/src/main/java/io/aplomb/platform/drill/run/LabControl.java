package io.aplomb.platform.drill.run;

import io.aplomb.base.net.IpAddress;
import io.aplomb.platform.drill.Injection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The faults that only a lab can cause, and its view into the machines. Thread-safe. */
public interface LabControl extends Power {
    /** The role of the machine that has the observed address. No resource can have this name. */
    String ADDRESS = "(address)";

    /**
     * One holder of a role.
     *
     * @param role {@link #ADDRESS}, or a resource
     * @param holder a machine, or one run of the resource's program on a machine
     */
    record Sighting(String role, String holder) {}

    /** A repair that the lab has been asked to do later. */
    interface Cleanup {
        /** Withdraws the request. */
        void cancel() throws IOException;
    }

    /** Makes the lab end all faults when this process ends, even if it is killed. */
    Cleanup repairAtExit() throws IOException;

    /** Returns a directory that all machines share, and that is removed with the lab. */
    Path sharedDirectory();

    /** Returns whether the machines have their own disks, which lose unsynced writes. */
    boolean hasDisks() throws IOException;

    /** Causes a fault of one machine or of the network, other than the kill of a server. */
    void inject(Injection fault) throws IOException;

    /** Returns whether the lab can set the clock of a machine. */
    boolean hasClocks() throws IOException;

    /**
     * Sets the wall clock of a machine ahead, until {@link #endConditions}. The first call for a
     * machine reboots it.
     */
    void skewClock(String machine, int seconds) throws IOException;

    /** Uses up all but some megabytes of a machine's disk, until {@link #endConditions}. */
    void limitDisk(String machine, int freeMb) throws IOException;

    /**
     * Grants or revokes a user's privilege to take the global read lock of a MariaDB or MySQL
     * primary.
     */
    void allowGlobalLock(String machine, int port, String user, boolean allowed) throws IOException;

    /** Corrects all clocks, and frees the space that {@link #limitDisk} has used. */
    void endConditions() throws IOException;

    /** Ends all faults of a machine: it is then on, and its daemon runs. */
    void repair(String machine) throws IOException;

    /** Returns whether a machine has the process of its daemon. */
    boolean runsDaemon(String machine) throws IOException;

    /** Ends all faults of the network. */
    void heal() throws IOException;

    /** Gives a machine that is off an empty disk. */
    void wipe(String machine) throws IOException;

    /**
     * Returns who has an address, and which resources have processes. It leaves out a machine
     * during a pause and for a moment after it, when the cluster promises nothing.
     */
    List<Sighting> observe(IpAddress address) throws IOException;

    /** Runs {@code aplomb} on a machine, and returns the end of its output if it fails. */
    Optional<String> run(String machine, List<String> arguments) throws IOException;

    /** Copies the logs of all machines into a directory. */
    void saveLogs(Path directory) throws IOException;
}
