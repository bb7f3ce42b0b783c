package io.aplomb.platform.drill.run;

import io.aplomb.platform.drill.WriteLedger;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The numbers that a drill writes to one kind of storage. Implementations are thread-safe. */
sealed interface DrillData permits DrillTable, DrillFiles, DrillCommits, DrillValkey {
    /** A client of one machine. Not thread-safe. */
    interface Writer extends AutoCloseable {
        /** Stores a number, and returns false if the machine is read-only. */
        boolean write(int number) throws IOException;

        @Override
        default void close() throws IOException {}
    }

    /** Returns the kind of its copy at another site, as {@code aplomb site} names it. */
    String kind();

    /** Returns the record of the acknowledged numbers. */
    WriteLedger ledger();

    /** Returns the time between two writes of a client. */
    long intervalMs();

    /** Returns whether the storage itself must refuse writes at a site that is not active. */
    boolean isSelfFencing();

    /** Returns the machines of a site that each get a client. */
    List<String> machines(DrillSite site);

    /** Connects a client. */
    Writer open(DrillSite site, String machine) throws IOException;

    /** Returns the numbers that the active site has. */
    Set<Integer> read(DrillSite site) throws IOException;

    /** Prepares the storage at the active site, without the numbers of an earlier drill. */
    void create(DrillSite site) throws IOException;

    /** Removes the numbers at the active site. */
    void remove(DrillSite site) throws IOException;
}
