package io.aplomb.platform.drill;

import io.aplomb.databases.model.Engine;
import io.aplomb.platform.model.Platform;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A state that an application creates in its database, and that lasts while a drill causes faults.
 * Most are among the limits of replication in the engines' manuals.
 */
public enum Condition {
    /** One session keeps a table locked, and another waits for it. Valkey runs long scripts. */
    TABLE_LOCK,
    /** Every server's tables are locked again and again, as by a dump with a global read lock. */
    GLOBAL_LOCK,
    /** The application opens connections until the primary refuses them. */
    CONNECTIONS,
    /** The application writes to tables of the other storage engines, or to unlogged ones. */
    STORAGE_ENGINES,
    /** The application updates many rows of a table without a key. */
    NO_KEY,
    /** A table is being rebuilt or indexed at most times. */
    DDL,
    /** A transaction that has written stays open. Valkey has a blocked client. */
    LONG_TRANSACTION,
    /** Each transaction writes about 20 MB. */
    HUGE_TRANSACTION,
    /** Transactions are prepared for a two-phase commit, and committed after the round. */
    PREPARED_TRANSACTION,
    /** Rows pass through temporary tables. Valkey has keys that expire. */
    TEMPORARY_DATA,
    /** The servers' disks have {@link #FREE_MB} left, and the application writes much. */
    LOW_DISK,
    /** The clock of the daemon on a replica's machine is {@link #SKEW_S} ahead. */
    CLOCK_SKEW;

    /** The free space of a {@link #LOW_DISK}. The application's logs fill it within a minute. */
    public static final int FREE_MB = 600;

    /** The error of a {@link #CLOCK_SKEW}, in seconds. */
    public static final int SKEW_S = 30;

    /** Returns the name that users write. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns whether the application's pages fail because of the condition, whatever Aplomb does.
     */
    public boolean failsPages() {
        return this == CONNECTIONS;
    }

    /** Returns whether a transaction may outlast the time for which a switchover waits. */
    public boolean keepsTransactionsOpen() {
        return this == TABLE_LOCK
                || this == LONG_TRANSACTION
                || this == PREPARED_TRANSACTION
                || delaysReplicas();
    }

    /** Returns whether a replica may fall so far behind that a switchover is rightly refused. */
    public boolean delaysReplicas() {
        return this == NO_KEY || this == DDL || this == HUGE_TRANSACTION || this == LOW_DISK;
    }

    /**
     * Returns the conditions that a platform can have.
     *
     * @param disks whether the machines have disks that can be filled
     * @param clocks whether the machines' clocks can be set
     */
    public static List<Condition> possible(Platform platform, boolean disks, boolean clocks) {
        return Arrays.stream(values())
                .filter(condition -> disks || condition != LOW_DISK)
                .filter(condition -> clocks || condition != CLOCK_SKEW)
                .filter(condition -> condition.appliesTo(platform))
                .toList();
    }

    private boolean appliesTo(Platform platform) {
        return platform.database().filter(database -> appliesTo(database.engine())).isPresent()
                || (!platform.valkeys().isEmpty() && appliesTo(Engine.VALKEY));
    }

    /** Returns whether an engine has the feature that the condition uses. */
    public boolean appliesTo(Engine engine) {
        return this == CLOCK_SKEW || !Workloads.of(this, engine).isEmpty();
    }
}
